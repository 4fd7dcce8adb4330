public_notices:
  title: Service notices
  lead: Closed water, boil-water notices and danger of flooding.
  none: No service notices.
  holds: In force now
  over: Over
  corrected: Corrected
  corrected_since: Corrected later.
  published: Published {when}
  earlier: Earlier notices
notice_desk:
  new: New service notice
  drafts: Not published yet
  published: Published
  preview: This is how it will read
  written_by: Written by {name}
  released_by: Released by {name}
  time_out: Its time is out. Is the water back?
  go_on: Say so, or give a new time
  publish: Publish now
  by_mail: E-mail
  to_firms: Send the notice to all approved firms
  change: Change
  discard: Discard
  needs_another: A colleague must release the notice
  needs_another_words: People's health depends on it. Ask a colleague on duty or in the zone to read it here and publish it.
  asked: 'They have had a text message, and we call them in turn in five minutes. You can call them yourself:'
  waits: '{by} has written the notice, and somebody else must publish it.'
  go_release: Read and publish
  next: Follow up
  correct: Correct the notice
  see: See it as others see it
  what: What has happened?
  area: Where?
  area_help: Streets or areas, as people know them. At most 200 characters.
  draw: Draw the area on a map
  starts: From
  starts_help: Leave it empty if it applies from now. A planned closure needs both times.
  colleagues_are_told: For a boil-water notice, the colleagues who can release it get a text and an e-mail at once.
  ends: Until
  ends_help: Leave empty if you do not know.
  note: Anything to add?
  note_help: The rest of the text comes by itself, with advice on what to do.
  other_languages: In nynorsk and English
  read: See how it will read
  kind:
    planned_closure: Planned closure
    acute_closure: The water is shut off
    changed_time: New time
    closure_cancelled: The closure is cancelled
    water_back: The water is back
    boil_water: Boil-water notice
    boil_water_lifted: Lift the boil-water notice
    flood: Danger of flooding
