emergency:
  label: Emergencies
  lead: Urgent leak or danger?
  call: Call the duty centre
  report: Report an emergency
  title: Report an emergency
  first_ring: Call first. The duty centre answers around the clock.
  life: If lives are in danger, call 110 (fire), 112 (police) or 113 (ambulance).
  write: Or report here
  what: What is happening?
  where: Where is it?
  where_help: An address, or describe the place.
  severity: How serious is it?
  water_off: Is the water shut off?
  partly: Partly
  hazards: Is there danger of any of these?
  name: Your name
  phone: Phone
  role: Who are you?
  send: Send and alert the duty officer
  sending: Sending the report …
  unsent: Your report has not been sent
  unsent_words: Call now. The report is on this device. It is sent when you are online and have a page here open.
  unsent_refused: Something is missing in the report.
  unsent_open: Open it and send it again
  unsent_drop: I have called. Delete the report
  send_now: Send now
  sent_later: Your report to the duty centre has been sent.
  sent_follow: See whether somebody has taken it
  ring_too: Call as well if people or great values are in danger
  afterwards: State the reference when you call. If you carry out work, send a plumber's notice afterwards.
  photos: Add photos
  photo_sent: We have got the photo.
  photos_refused:
    one: One of your photos could not be opened, so the duty officer does not have it. Please take another.
    other: '{count} of your photos could not be opened, so the duty officer does not have them. Please take others.'
  grave_1: People in danger, or many without water
  grave_2: The water is doing damage now
  grave_3: It can wait a few hours
  grave_4: It is not urgent
  state:
    received: The report is received
    unsure: The report is received
    taken: The duty officer has taken the report
    closed: The incident is closed
  state_words:
    received: The duty officer is being called now.
    unsure: Right now we cannot check whether the duty officer has taken it. Call if it is urgent.
    taken: The duty officer calls you if anything is unclear.
    closed: Call the duty centre if this is not right.
  reported_at: "Received {when}."
  taken_at: "Taken {when}."
  follow: Keep this page open to see when the duty officer has taken the report.
severity:
  '1': Critical
  '2': High
  '3': Medium
  '4': Low
hazard:
  ice: Ice on the road
  undermining: Undermining
  traffic: Traffic
  electricity: Electricity
  landslide: Landslide
  other: Other
reporter:
  rorlegger: Plumber
  entreprenor: Contractor
  subscriber: Subscriber
  police_fire: Police or fire service
  employee: Employee
  other: Other
freeze:
  label: Planned downtime
  active: 'Closed now: {what}. Opens again {until}. Emergencies are reported as usual.'
  announced: 'From {start} to {until} these are closed: {what}. You can write drafts all the time.'
  blocks:
    new_cases: submission of new cases
    supplements: supplements to existing cases
  starts_in: Closes in @
  ends_in: Opens in @
  none: No downtime is planned.
  state:
    planned: Planned
    announced: Announced
    active: Active
    ended: Ended
    cancelled: Cancelled
