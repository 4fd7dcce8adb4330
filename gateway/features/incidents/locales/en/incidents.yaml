incidents:
  title: Incidents
  none: No open incidents.
  view:
    apne: Open
    alle: All
  water_off:
    'yes': The water is shut off.
    partly: The water is partly shut off.
  taken: Taken {when} by {name}
  paged: Duty officer alerted {when}.
  not_paged: The duty officer has not been alerted yet.
  called_again: The duty officer has been called {count} times, last {when}.
  resolved: Closed {when} by {name}
  ack: I take it
  resolve: Close the incident
  note: What was done?
  closed: Closed.
  undo: Undo
  reopen: Open again
  same_source:
    one: 1 more open incident from the same internet connection
    other: '{count} more open incidents from the same internet connection'
  resolve_source: Close several from the same internet connection
  resolve_source_words: 'Many may share a connection: neighbours in a block, staff of a nursing home, customers of a mobile operator. Choose only those you know to be false.'
  resolve_source_yes: Close the chosen ones
  resolve_which: Which ones?
incident:
  test: Test
  state:
    reported: Reported
    acknowledged: Taken
    crew_sent: Crew on its way
    on_site: Crew on site
    water_off: Water is off
    under_repair: Under repair
    water_on: Water is on
    flushing: Flushing and samples
    resolved: Closed
  step:
    send_crew: The crew is on its way
    arrive: The crew has arrived
    shut_off: The water is off
    start_repair: The repair has begun
    turn_on: The water is on again
    flush: Flushing and taking samples
  did:
    report: Reported
    ring: Duty officer called
    recording: The caller left a message
    photo: Photo
    photo_refused: A photo was not accepted
    remove_photo: Removed a photo
    ring_by_lifeline: Duty officer called by the backup alarm
    ring_next: Called the next on call
    ask_colleague: Asked a colleague to take over
    take_over: Took over from
    join: Joined with
    part: Parted from
    acknowledge: Took the incident
    send_crew: Crew sent
    arrive: Crew arrived
    shut_off: Water off
    start_repair: Repair begun
    turn_on: Water on again
    flush: Flushing and samples
    note: Note
    tell_public: Public notice published
    write_down: Report written down. Before, it said
    describe: Details changed
    order: Urgent order registered
    application: The firm has been asked for a notice with documentation
    documentation: The firm was told what to document
    resolve: Closed
    reopen: Opened again
  yours: You have this incident.
  theirs: '{name} has this incident.'
  nobody: Nobody has taken it yet.
  now: What happens now?
  other_steps: Other steps
  call_them: Call {name}
  no_number: No phone number
  where: The place
  listen: Listen to it
  photos: Photos
  photo_of: "Photo from {name}"
  written: Written {when}, without coverage until it got here.
  remove_photo: Remove the photo
  remove_photo_words: The photo is erased for good. The log shows that you removed it.
  remove_photo_now: Erase the photo
  log: Log
  answered: The call was answered
  not_answered: The call was not answered
  write: Write in the log
  write_help: Whom you have talked to, what was agreed, what the crew sees.
  add: Add to the log
  facts: Details
  change: Change the details
  severity: Severity
  streets: Affected streets
  streets_help: Who is without water, or has discoloured water?
  crew: Crew
  firm: Firm on site
  firm_help: Name or organisation number, when a firm does the work.
  case: Case number
  order: Order
  order_work: Register an urgent order for a firm
  tell_public: Write a notice to the public
  notices: What the public reads
  notice_holds: True now
  notice_over: No longer true
  notice_draft: Not published
  still_told: The public still reads this notice.
  tell_water_back: Say that the water is back
  see_order: See the order
  save: Save
  water_still_off: The water is still off. Is it on again?
  water:
    'on': Yes, the water is on again
    stays_off: No, it is to stay off
  what_was_done: What was done
  cause: What was the cause?
  cause_was: Cause
  causes:
    main_break: Break of a main
    service_pipe: Leak on a service pipe
    valve: Fault of a manhole, valve or hydrant
    digging: Damaged by digging
    frost: Frost
    blockage: Blocked sewer
    stormwater: Stormwater or flood
    pumping: Pumping station or power cut
    nothing_wrong: Found nothing wrong
    false_report: False report
    other: Other
    unknown: Unknown
  choose: Choose
  ring_next: Call the next on call now
  take_over: Take over the incident
  take_over_from: Take over from {name}
  take_over_words: '{name} gets a text saying that you have taken over.'
  asked: '{name} has been asked to take over, and has not yet.'
  asked_you: You have been asked to take over.
  hand_on: Ask a colleague to take over
  hand_on_words: The colleague is called now, and gets a text. You have the incident until they take over.
  colleague: Colleague
  ask: Call the colleague
  also_reported: Also reported by
  part: Part from this
  join: Join with another report
  join_words: Use it when several report the same. All is gathered in the incident you choose.
  join_with: Incident
  join_now: Join
phoned:
  title: Write down a phoned report
  lead: You have the incident once you save it. Nobody is called.
  name: Who is calling?
  role: Role
  save: Save the incident
  of_call: Write down what it is about
  correct: Change the report
  correct_words: What it said stays in the log. Nobody is called.
shift:
  title: Shift note
  from: From {name}, {when}
  write: End the shift with a note
  words: What must the next one know? The note stands on top of this page until somebody writes the next.
  save: Save the note
  earlier: Earlier shift notes
board:
  title: Duty board
  sound: Turn on sound
  sound_on: Sound is on
  stale: Last updated at @. No connection.
logbook:
  title: Duty statistics
  lead: Half of the incidents took no longer than this, counted from the report. False reports are left out.
  month: Month
  count: Incidents
  taken: Until somebody took it
  water_off: Until the water was off
  water_on: Until the water was on
  minutes: '{count} min'
  none: No incidents in the period.
  file: Download the log (CSV)
  column:
    reference: Incident
    place: Place
    severity: Severity
    cause: Cause
    at: Time
    what: What
    by: Who
    phone: Phone
    answered: Answered
    report: Report
    text: Text
