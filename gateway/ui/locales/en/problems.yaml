# What is wrong with a field: `field` always fits, `field_detail` when the rule's limit is known.
field:
  other: The value cannot be used.
  missing: This must be filled in.
  critical_waits: For critical incidents nobody may have more than 15 minutes to answer.
  no_file: Choose a file.
  required: This must be filled in.
  unknown_field: There is no such field.
  extra_forbidden: There is no such field.
  wrong_type: The answer has the wrong form.
  too_low: The number is too low.
  too_high: The number is too high.
  too_long: The text is too long.
  too_short: There are too few.
  too_many: There are too many.
  too_few: There are too few.
  not_a_choice: Choose one of the options.
  pattern: This is not written as it should be. See the example at the field.
  number_invalid: Write a number.
  number_ambiguous: Do you mean thousands or decimals? Write thousands without a point (1200) and decimals with a comma (1,2).
  whole_number: Write a whole number.
  drawing_invalid: 'Write one point a line, like this: 60.39130, 5.32210. A line has at least two points, an area at least three.'
  date_invalid: Write a valid date.
  year_out_of_range: The year cannot be right. Write it with four digits, for example 2027.
  date_in_the_past: The date must be today or later.
  ends_too_early: The end must come after the beginning, and lie ahead.
  over_a_year_ahead: That is more than a year ahead. Check the year.
  instant_passed: Choose a time ahead, or leave the field empty.
  answered_meanwhile: A colleague has answered the item. Read the answer, and send again if yours is to take its place.
  email_invalid: 'Write the address like this: name@firm.no'
  email_not_ascii: We cannot send e-mail to an address with æ, ø, å or similar letters before the @. Check the address.
  orgnr_invalid: Write a valid organisation number, nine digits.
  phone_invalid: Write a valid telephone number.
  mobile_invalid: Write a Norwegian mobile number, eight digits.
  picture_not_shown: Only pictures that belong to the page can be shown. Add the picture under “Pictures and attachments”.
  differs_from_announced: The content is not what was announced.
  document_rejected: The file was rejected. Remove it, and attach one that can be opened.
  not_taken: '{filename} was not added.'
  media_type_not_allowed: This type of file cannot be used here. Put the file under another item, or save it as a PDF.
  place_missing: Say where it is, by address, property or description.
  string_too_short: The text is too short.
  string_too_long: The text is too long.
  string_type: Write a text.
  string_unicode: The text holds characters that cannot be used.
  string_pattern_mismatch: This is not written as it should be. See the example at the field.
  int_type: Write a whole number.
  int_parsing: Write a whole number.
  int_parsing_size: The number is too large.
  int_from_float: Write a whole number.
  float_type: Write a number.
  float_parsing: Write a number.
  finite_number: Write a number.
  bool_type: Answer yes or no.
  bool_parsing: Answer yes or no.
  greater_than: The number is too low.
  greater_than_equal: The number is too low.
  less_than: The number is too high.
  less_than_equal: The number is too high.
  literal_error: Choose one of the options.
  enum: Choose one of the options.
  list_type: A list is required here.
  dict_type: An object is required here.
  model_type: An object is required here.
  model_attributes_type: An object is required here.
  date_type: Write a valid date.
  date_parsing: Write a valid date. Check the year.
  date_from_datetime_parsing: Write a valid date.
  date_from_datetime_inexact: Write a date without a time.
  time_parsing: 'Write the time like this: 08:00.'
  time_type: 'Write the time like this: 08:00.'
  datetime_type: Write a valid point in time.
  datetime_parsing: Write a valid point in time.
  datetime_from_date_parsing: Write a valid point in time.
  timezone_aware: Write the time with its time zone.
  json_invalid: The content is not valid JSON.
  none_required: 'You have written conditions. Choose "Approved with conditions", or remove them.'
  value_error: The value cannot be used.
  union_tag_invalid: Choose one of the options.
field_detail:
  document_rejected: 'Remove {filename}. {why}'
  string_too_short: Write at least {min_length} characters.
  string_too_long: Write at most {max_length} characters.
  too_short: Give at least {min_length}.
  too_long: At most {maximum} characters.
  too_many: There is room for {maximum} at most. Remove the rest.
  too_low: The number must be at least {minimum}.
  too_high: The number can be at most {maximum}.
  greater_than: The number must be greater than {gt}.
  greater_than_equal: The number must be at least {ge}.
  less_than: The number must be less than {lt}.
  less_than_equal: The number can be at most {le}.
# Where a field that is often wrong deserves better words: the field, then the code.
field_of:
  picture:
    string_too_long: The picture is too large. It can be 100 kB at most.
  email:
    string_pattern_mismatch: 'Write the address like this: name@firm.no'
  post:
    string_pattern_mismatch: 'Write the address like this: name@firm.no'
  invoice:
    string_pattern_mismatch: 'Write the address like this: name@firm.no'
  contact:
    string_pattern_mismatch: 'Write the address like this: name@firm.no'
  kommunenr:
    pattern: Write the four digits of the municipality number, for example 0301.
    string_pattern_mismatch: Write the four digits of the municipality number, for example 0301.
  slug:
    string_pattern_mismatch: Use small letters, digits and hyphens, for example seminar-8-march.
  professions:
    missing: Choose at least one profession.
    too_short: Choose at least one profession.
  blocks:
    missing: Choose what is closed.
    too_short: Choose what is closed.
  items:
    text:
      missing: Write what is missing.
feed:
  title: News
  description: News about the portal for contractors and plumbers
voice:
  danger: 'Danger: {hazards}.'
  severity:
    '1': Critical emergency
    '2': High severity
    '3': Emergency
    '4': Emergency that can wait
  unknown: Emergency. See the portal.
  press: Press 1 to take it, 2 to hear more, or 3 to pass it on.
  press_for_all:
    one: "There is {number} more report. See the portal. Press 1 to take both, 2 to hear more, or 3 to pass them on."
    other: "There are {number} more reports. See the portal. Press 1 to take all of them, 2 to hear more, or 3 to pass them on."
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
  acknowledged: Thank you. You have taken it.
  taken_by: "{name} has already taken it."
  closed: It is closed.
  colleague: A colleague
  passed_on: We are calling the next on call.
  reported_by: Reported by {role}.
  reporter: "Reported by {name}, phone {phone}."
  test: This is a test of the alarm. Press 1.
  test_heard: Thank you. The alarm works.
  notice: A notice about the drinking water waits to be published. Read the text message, and publish the notice in the portal.
  asked_by: "{name} asks you to take over an incident."
  another_key: That key does nothing here.
  not_recorded: We could not record that.
  text_not_recorded: "We could not record your answer. Press 1 when we call, or log in to the portal."
  property: "Property number {gnr}, unit number {bnr}"
  point: "Position {lat}, {lon}"
  near: "Near {address}"
