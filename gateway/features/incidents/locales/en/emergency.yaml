emergency:
  label: Emergencies
  lead: Urgent leak or danger?
  call: Call the duty centre
  report: Report an emergency
  title: Report an emergency
  first_ring: Call first. The duty centre is open 24 hours a day.
  life: If lives are in danger, call 110 (fire), 112 (police) or 113 (ambulance).
  write: Or report it to {utility} here
  is_for: This page is for {utility}.
  report_to_other: Report to {utility} instead
  what: What is happening?
  where: Where is it?
  where_help: Enter an address or describe the location.
  severity: How serious is it?
  water_off: Is the water shut off?
  partly: Partly
  unknown: I don't know
  hazards: Are any of these a risk?
  name: Your name
  phone: Phone
  phone_help: With a Norwegian mobile number you get a status link by SMS.
  role: Who are you?
  send: Send and alert the duty officer
  sending: Sending the report …
  unsent: Your report has not been sent
  unsent_words: Call now. The report is saved on this device. It will be sent when you are online and have a portal page open.
  unsent_refused: The report is incomplete.
  unsent_open: Open it and send it again
  unsent_drop: I have called. Delete the report
  send_now: Send now
  sent_later: Your report to the duty centre has been sent.
  sent_follow: Check whether the duty officer has acknowledged it
  ring_too: Also call if people or valuable property are at risk
  afterwards: Give the reference when you call.
  photos: Add photos
  photo_sent: Photo received.
  photos_refused:
    one: One of your photos could not be opened, so the duty officer does not have it. Please take another.
    other: "{count} of your photos could not be opened, so the duty officer does not have them. Please take new ones."
  grave_1: People in danger, or many without water
  grave_2: Water is causing damage now
  grave_3: It can wait a few hours
  grave_4: It is not urgent
  state:
    received: Report received
    unsure: Report received
    taken: The duty officer has acknowledged your report
    closed: The incident is closed
  state_words:
    received: The duty officer is being called now.
    unsure: We cannot check right now whether the duty officer has acknowledged it. Call if it is urgent.
    taken: The duty officer will call you if anything is unclear.
    closed: Call the duty centre if this is not right.
  reported_at: "Received {when}."
  taken_at: Acknowledged {when}.
  follow: Keep this page open to see when the duty officer acknowledges your report.
  phone_only: We take emergency reports by telephone.
  call_number: Call the emergency line
  closed_at: Closed {when}.
  notice_afterwards: If you do work in connection with the incident, send a plumber's notice afterwards.
severity:
  '1': Critical
  '2': High
  '3': Medium
  '4': Low
hazard:
  ice: Ice on the road
  undermining: Ground washout
  traffic: Traffic
  electricity: Electricity
  landslide: Landslide
  other: Other
reporter:
  rorlegger: Plumber
  entreprenor: Contractor
  subscriber: Customer
  police_fire: Police or fire service
  employee: Employee
  other: Other
freeze:
  label: Planned freeze
  active: "Currently closed: {what}. Reopens {until}. You can report emergencies as usual."
  announced: "Closed from {start} to {until}: {what}. You can still write drafts."
  blocks:
    new_cases: submission of new cases
    supplements: supplements to existing cases
  starts_in: Closes in @
  ends_in: Opens in @
  none: No freezes are planned.
  state:
    planned: Planned
    announced: Announced
    active: Active
    ended: Ended
    cancelled: Cancelled
