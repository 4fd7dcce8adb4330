# Validation errors: `field` is generic, and `field_detail` includes the limit.
field:
  other: This value is not valid.
  no_effect: This cannot take effect here. Leave it out.
  missing: Fill in this field.
  critical_waits: For critical incidents, the time to respond must be 15 minutes or less.
  no_file: Choose a file.
  required: Fill in this field.
  unknown_field: There is no such field.
  extra_forbidden: There is no such field.
  wrong_type: The answer is in the wrong format.
  too_low: The number is too low.
  too_high: The number is too high.
  too_long: The text is too long.
  too_short: There are too few.
  too_many: There are too many.
  too_few: There are too few.
  not_a_choice: Choose one of the options.
  pattern: The format is not valid. See the example next to the field.
  number_invalid: Enter a number.
  number_ambiguous: Do you mean thousands or decimals? Enter thousands without a separator (1200) and decimals with a comma (1,2).
  whole_number: Enter a whole number.
  drawing_invalid: "Enter one point per line, like this: 60.39130, 5.32210. A line needs at least two points, and an area at least three."
  date_invalid: Enter a valid date.
  year_out_of_range: Check the year. Enter it with four digits, for example 2027.
  date_in_the_past: The date must be today or later.
  ends_too_early: The end must be after the start and in the future.
  already_announced: "The incident already has such a notice ({area}). If this is the same area, correct that one instead."
  ended_everywhere: The whole area has been told that this is over. If it still applies in a part of the area, publish a new notice for that part.
  ends_whole_area: "You have changed the name, but the notice ends the whole area and will be named {area}. If it is only for a part, choose “No, only a part” and draw it."
  reports_without_position: "These reports have no position on the map: {places}. Their neighbours are alerted only if the area covers them."
  reports_outside: "These reports are outside the area: {places}. Their neighbours will not be alerted."
  drawn_as_part: You have drawn only a part of the area. Choose “No, only a part”, or remove the drawing.
  named_not_drawn: "You have added {areas} to the name, but not extended the drawing. Residents there are alerted only if the drawing covers them."
  covers_ended_part: "The notice includes a part where it has ended: {areas}. If you publish, it applies there again, and the residents are alerted. Otherwise, remove the part from the name and the drawing."
  drawn_outside: The drawing is outside the area that the notice applies to. Draw over the part where it has ended.
  draw_the_part: Draw only the part of the area that this applies to.
  name_the_part: Name the part of the area that this applies to.
  over_a_year_ahead: That is more than a year ahead. Check the year.
  instant_passed: Choose a time in the future, or leave the field empty.
  answered_meanwhile: A colleague has already answered this item. Read their answer, and submit again if you want to replace it.
  email_invalid: Enter an email address like name@firm.no
  email_not_ascii: We cannot send email to an address with æ, ø, å or similar letters before the @. Check the address.
  orgnr_invalid: Enter a valid nine-digit organisation number.
  phone_invalid: Enter a valid phone number.
  mobile_invalid: Enter an eight-digit Norwegian mobile number.
  mobile_or_email: Give either a mobile number or an email address.
  picture_not_shown: Only images that belong to the page can be shown. Add the image under “Images and attachments”.
  differs_from_announced: The content does not match what was declared.
  document_rejected: The file was rejected. Remove it, and attach one that can be opened.
  not_taken: '{filename} was not added.'
  media_type_not_allowed: This file type cannot be used here. Add the file under another item, or save it as a PDF.
  place_missing: Enter the location as an address, property or description.
  string_too_short: The text is too short.
  string_too_long: The text is too long.
  string_type: Enter some text.
  string_unicode: The text contains characters that are not allowed.
  string_pattern_mismatch: The format is not valid. See the example next to the field.
  int_type: Enter a whole number.
  int_parsing: Enter a whole number.
  int_parsing_size: The number is too large.
  int_from_float: Enter a whole number.
  float_type: Enter a number.
  float_parsing: Enter a number.
  finite_number: Enter a number.
  bool_type: Answer yes or no.
  bool_parsing: Answer yes or no.
  greater_than: The number is too low.
  greater_than_equal: The number is too low.
  less_than: The number is too high.
  less_than_equal: The number is too high.
  literal_error: Choose one of the options.
  enum: Choose one of the options.
  list_type: A list is required here.
  tuple_type: A list is required here.
  dict_type: An object is required here.
  model_type: An object is required here.
  model_attributes_type: An object is required here.
  bad_interval: The end date cannot be before the start date, and the period can be at most ten years.
  base64: The content is not valid base64.
  cursor_invalid: The cursor is invalid. Pass the value from the previous response unchanged, or start again without it.
  no_letter: This action has no letter.
  not_set_up: You have not set up this method. Choose another.
  date_type: Enter a valid date.
  date_parsing: Enter a valid date. Check the year.
  date_from_datetime_parsing: Enter a valid date.
  date_from_datetime_inexact: Enter a date without a time.
  time_parsing: "Enter the time like this: 08:00."
  time_type: "Enter the time like this: 08:00."
  datetime_type: Enter a valid date and time.
  datetime_parsing: Enter a valid date and time.
  datetime_from_date_parsing: Enter a valid date and time.
  timezone_aware: Enter the time with a time zone.
  json_invalid: The content is not valid JSON.
  none_required: You have entered conditions. Choose "Approved with conditions", or remove them.
  value_error: This value is not valid.
  union_tag_invalid: Choose one of the options.
field_detail:
  document_rejected: 'Remove {filename}. {why}'
  string_too_short: Enter at least {min_length} characters.
  string_too_long: Enter no more than {max_length} characters.
  too_short: Enter at least {min_length}.
  too_long: Enter no more than {maximum} characters.
  too_many: You can add up to {maximum}. Remove the rest.
  too_low: The number must be at least {minimum}.
  too_high: The number must be {maximum} or less.
  greater_than: The number must be greater than {gt}.
  greater_than_equal: The number must be at least {ge}.
  less_than: The number must be less than {lt}.
  less_than_equal: The number must be {le} or less.
# Specific messages for fields that are often wrong, by field and then by code.
field_of:
  picture:
    string_too_long: The image must be 100 kB or smaller.
  email:
    string_pattern_mismatch: Enter an email address like name@firm.no
  post:
    string_pattern_mismatch: Enter an email address like name@firm.no
  invoice:
    string_pattern_mismatch: Enter an email address like name@firm.no
  contact:
    string_pattern_mismatch: Enter an email address like name@firm.no
  kommunenr:
    pattern: Enter the four-digit municipality number, for example 0301.
    string_pattern_mismatch: Enter the four-digit municipality number, for example 0301.
  slug:
    string_pattern_mismatch: Use lower-case letters, numbers and hyphens, for example seminar-8-march.
  professions:
    missing: Choose at least one trade.
    too_short: Choose at least one trade.
  blocks:
    missing: Choose what to close.
    too_short: Choose what to close.
  items:
    text:
      missing: Describe what is missing.
feed:
  title: News
  description: News about the portal for contractors and plumbers
voice:
  danger: 'Danger: {hazards}.'
  severity:
    '1': Critical emergency
    '2': High severity
    '3': Emergency
    '4': Non-urgent incident
  unknown: Emergency. See the portal.
  press: Press 1 to acknowledge, 2 to hear more, or 3 to pass it on.
  press_for_next:
    one: "There is {number} more report. Press 1 to acknowledge this one and hear the next, 2 to hear more, or 3 to pass them on."
    other: "There are {number} more reports. Press 1 to acknowledge this one and hear the next, 2 to hear more, or 3 to pass them on."
  more_in_portal: Check the portal for more reports.
  number:
    '1': one
    '2': two
    '3': three
    '4': four
    '5': five
    '6': six
    '7': seven
    '8': eight
    '9': nine
    '10': ten
    '11': eleven
    '12': twelve
    many: more than twelve
  acknowledged: Thank you. You have acknowledged the incident.
  taken_by: "{name} has already acknowledged the incident."
  closed: The incident is closed.
  colleague: A colleague
  passed_on: We are calling the next person on call.
  reported_by: Reported by {role}.
  reporter: "Reported by {name}, phone {phone}."
  test: This is a test alert. Press 1.
  test_heard: Thank you. Alerts are working.
  notice: A drinking water notice is waiting to be published. Read the SMS, and publish the notice in the portal.
  asked_by: "{name} is asking you to take over an incident."
  another_key: That is not a valid option.
  not_recorded: We could not record that.
  text_not_recorded: "We could not record your answer. Press 1 when we call, or log in to the portal."
  property: "Property number {gnr}, unit number {bnr}"
  point: "Position {lat}, {lon}"
  near: "Near {address}"
sms_blocked_hint: "Have you replied STOP to an SMS from us? Send START to {phone}, and ask for a new code."
