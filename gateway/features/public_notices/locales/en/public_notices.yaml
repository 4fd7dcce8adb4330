public_notices:
  title: Public notices
  lead: Water shut-offs, boil-water notices and flood warnings.
  none: No public notices.
  planned: Planned
  holds: In force now
  over: Ended
  corrected: Corrected
  corrected_since: Corrected later.
  published: Published {when}
  earlier: Earlier notices
notice_desk:
  new: New public notice
  drafts: Not published yet
  published: Published
  preview: Preview
  written_by: Written by {name}
  released_by: Released by {name}
  time_out: The end time has passed. Is the water back on?
  go_on: Confirm it, or set a new time
  publish: Publish now
  by_mail: Email
  to_firms: Send the notice to all approved firms
  change: Change
  discard: Discard
  needs_another: A colleague must release the notice
  needs_another_words: This notice affects public health. Ask a colleague on call or in the zone to read and publish it here.
  asked: "They have been sent an SMS, and we will call them in turn in five minutes. You can also call them yourself:"
  waits: "{by} wrote this notice, and someone else must publish it."
  overtaken: A newer notice has been published, so this draft cannot be used. Read the new notice, and follow it up if something is missing.
  go_release: Read and publish
  next: Follow up
  correct: Correct the notice
  see: View public page
  what: What has happened?
  area: Where?
  area_help: Streets or areas, using the names people know. Up to 200 characters.
  draw: Draw the area on a map
  starts: From
  starts_help: Leave blank if it applies from now, or from the incident's shut-off. A planned shut-off needs both a start and an end time.
  colleagues_are_told: For a boil-water notice, colleagues who can release it are notified immediately.
  ends: Until
  ends_help: Leave blank if you do not know.
  note: Anything to add?
  note_help: The rest of the text is added automatically, with advice on what to do.
  other_languages: In Nynorsk and English
  read: Preview
  extent: Does it apply to the whole area?
  whole: Yes, the whole area
  part: No, only a part
  part_help: Name and draw that part below. The notice stays in effect in the rest of the area.
  is_partial: This applies only to {area}. The previous notice stays in effect in the rest of the area.
  ended_parts: 'The notice no longer applies to: {areas}'
  whole_again: Make it apply there again
  sms: SMS to residents
  alone_because: Why are you publishing alone?
  alone_help: Use this when you cannot reach a colleague. The reason is logged.
  kind:
    planned_closure: Planned shut-off
    acute_closure: The water is shut off
    changed_time: New time
    closure_cancelled: The shut-off is cancelled
    water_back: The water is back on
    boil_water: Boil-water notice
    boil_water_lifted: Lift the boil-water notice
    flood: Flood warning
