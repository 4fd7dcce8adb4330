incidents:
  title: Incidents
  none: No open incidents.
  view:
    apne: Open
    alle: All
  water_off:
    unknown: The reporter does not know whether the water is shut off.
    'yes': The reporter says that the water is off.
    partly: The reporter says that the water is partly off.
    'no': The water is not shut off, according to the report.
  taken: Acknowledged {when} by {name}
  paged: Duty officer alerted {when}.
  not_paged: The duty officer has not been alerted yet.
  called_again: The duty officer has been called {count} times, most recently {when}.
  resolved: Closed {when} by {name}
  ack: Acknowledge
  resolve: Close incident
  note: What was done?
  closed: Closed.
  undo: Undo
  reopen: Reopen
  same_source:
    one: 1 more open incident from the same internet connection
    other: '{count} more open incidents from the same internet connection'
  resolve_source: Close several from the same internet connection
  resolve_source_words: Many people can share a connection, such as neighbours in a block of flats, staff at a nursing home or customers of a mobile network. Only select reports you know are false.
  resolve_source_yes: Close selected
  resolve_which: Incidents to close
  left_off: "The water is still off"
  outages: Current outages and advisories
  outage_since: Since {when}
  not_announced: Residents have not been warned
  outage: {closure: Water off, advisory: Boil-water notice, flood: Flood warning}
  left_off_since: "Left off when incident {reference} was closed on {when}"
  water_on_confirm: "Yes, the water is on"
  water_on_help: "If the incident has an urgent order, its turn-on is marked as done and the order's public notice is updated at once."
  water_on_again: "The water is back on"
incident:
  test: Test
  state:
    reported: Reported
    acknowledged: Acknowledged
    crew_sent: Crew on its way
    on_site: Crew on site
    water_off: Water is off
    under_repair: Under repair
    water_on: Water is on
    flushing: Flushing and sampling
    resolved: Closed
  step:
    send_crew: The crew is on its way
    arrive: The crew has arrived
    shut_off: The water is off
    start_repair: The repair has started
    turn_on: The water is back on
    flush: Flushing and taking samples
  did:
    report: Reported
    ring: Duty officer called
    recording: The caller left a message
    photo: Photo
    photo_refused: Photo rejected
    remove_photo: Removed a photo
    ring_by_lifeline: Duty officer called by the backup alarm
    ring_next: Asked for another call
    ask_colleague: Asked a colleague to take over
    take_over: Took over from
    join: Merged with
    part: Separated from
    acknowledge: Acknowledged the incident
    send_crew: Crew sent
    arrive: Crew arrived
    shut_off: Water off
    start_repair: Repair started
    turn_on: Water back on
    leave_off: Water left off
    flush: Flushing and sampling
    note: Note
    tell_public: Public notice published
    write_down: Report updated. Previous text
    describe: Details changed
    order: Urgent order registered
    application: The firm has been asked for a notice with documentation
    documentation: The firm has been notified of what to document
    resolve: Closed
    reopen: Reopened
  yours: You are handling this incident.
  theirs: "{name} is handling this incident."
  released: No one is handling this incident. The officer who did no longer has access.
  nobody: No one has acknowledged this incident yet.
  now: What is happening now?
  other_steps: Other steps
  call_reporter: Call the reporter
  call_them: Call {name}
  no_number: No phone number
  where: Location
  listen: Play recording
  photos: Photos
  photo_of: "Photo from {name}"
  written: Written {when} while offline, and sent later.
  remove_photo: Remove photo
  remove_photo_words: The photo will be permanently deleted. The log will show that you removed it.
  remove_photo_now: Delete photo
  log: Log
  answered: The call was answered
  not_answered: The call was not answered
  write: Add a log entry
  write_help: Who you have spoken to, what was agreed and what the crew has found.
  add: Add to log
  facts: Details
  change: Edit details
  severity: Severity
  streets: Affected streets
  streets_help: Who is without water, or has discoloured water?
  crew: Crew
  firm: Firm on site
  firm_help: Name or organisation number, if a firm is doing the work.
  case: Case number
  order: Order
  order_work: Register an urgent order for a firm
  tell_public: Write a public notice
  notices: Public notices
  notice_holds: Current
  notice_over: No longer applies
  notice_draft: Not published
  still_told: The incident is closed, but the public notice still says that the water is off.
  tell_water_back: Announce that the water is back on
  order_place: The urgent order and public notices keep their address. If it is wrong, tell the crew, reject the order and register a new one.
  see_order: View order
  save: Save
  water_still_off: The water is still recorded as off. Is it back on?
  water:
    'on': Yes, the water is back on
    stays_off: No, it must stay off
  what_was_done: What was done
  cause: What was the cause?
  cause_was: Cause
  causes:
    main_break: Burst main
    service_pipe: Leak on a service pipe
    valve: Faulty manhole, valve or hydrant
    digging: Excavation damage
    frost: Frost
    blockage: Blocked sewer
    stormwater: Stormwater or flood
    pumping: Pumping station or power cut
    nothing_wrong: No fault found
    false_report: False report
    other: Other
    unknown: Unknown
  choose: Select
  ring_next: Call the next person on call now
  ring_again: Call the person on call again now
  one_phone: "No one else will be called. Add a backup or a fallback phone:"
  take_over: Take over the incident
  take_over_from: Take over from {name}
  take_over_words: "{name} will get an SMS saying that you have taken over."
  asked: "{name} has been asked to take over but has not done so yet."
  asked_you: You have been asked to take over.
  hand_on: Ask a colleague to take over
  hand_on_words: Your colleague will get a call and an SMS now. You remain responsible for the incident until they take over.
  colleague: Colleague
  ask: Call colleague
  also_reported: Also reported by
  part: Separate
  join: Merge with another report
  join_words: Use this when several people report the same problem. Everything is merged into the incident you choose.
  join_with: Incident
  join_now: Merge
  nearby_reports: Other reports nearby
  join_nearby: Merge into this incident
  unannounced: Residents have not been warned that the water is off.
  warn_residents: Warn residents
phoned:
  title: Record a phone report
  lead: The incident is assigned to you when you save. No one is called.
  name: Who is calling?
  role: Role
  save: Save incident
  has_position: The report has a position, which does not follow the address. If the place was wrong, also move the point or clear the coordinates.
  of_call: Record what the call is about
  correct: Edit report
  correct_words: The previous text stays in the log. No one is called.
shift:
  title: Shift note
  from: From {name}, {when}
  write: End the shift with a note
  words: What does the next shift need to know? The note stays at the top of this page until someone writes a new one.
  save: Save note
  earlier: Previous shift notes
board:
  title: Incident board
  sound: Turn on sound
  sound_on: Sound is on
  stale: Last updated at @. Offline.
logbook:
  title: Duty centre statistics
  file: Download the log (CSV)
  column:
    reference: Incident
    place: Location
    severity: Severity
    cause: Cause
    at: Time
    what: Action
    by: Who
    phone: Phone
    answered: Answered
    report: Report
    text: Text
