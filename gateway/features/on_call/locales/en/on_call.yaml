on_call:
  label: On call now
  line:
    first: On call
    second: Backup
    leader: Duty manager
  nobody: No one is on call
  sms_blocked: "{blocked} has blocked SMS from the portal. Send START from that phone to {phone}."
  unreachable: Cannot be called
  has_it: "{name} is on call now. Arrange cover before you remove their role or access."
  lost_it: "{name} is on call now but can no longer be called. Arrange cover."
  at: at {time}
  until: until
  until_further: until further notice
  next: 'Next:'
roster:
  title: On-call roster
  lead: When someone reports an emergency, we call the person on call first, then the backup and the duty manager.
  none: No roster yet
  none_words: We call the fallback phones until someone is on call.
  flaws: This needs attention
  fault:
    nobody: no one is on call.
    unreachable: we cannot call {name}, who has no mobile number or is no longer a duty officer.
    twice: '{name} has two shifts at once.'
  holiday: Includes a public holiday
  later: Later shifts
  further: Show the next six months
  swap: Ask someone to cover your shift
  own_shift: Which shift?
  colleague: Who do you want to ask?
  for_shift: "{name}, in exchange for {shift}"
  ask: Send request
  swap_asked: "{name} has asked you to cover a shift"
  swap_mine: You have asked {name}
  swap_doubles: This swap would give {name} two shifts at once.
  in_return: "In exchange, {name} takes:"
  in_return_you: "In exchange, you take:"
  answer:
    accept: Accept
    decline: Decline
    withdraw: Withdraw request
  override: Add cover
  override_words: This person is on call for the period, regardless of the rotation.
  made_by: Added by {name}
  line: On call or backup
  person: Who
  from: From
  to: To
  save: Save
  remove: Remove
  remove_rotation: Remove rotation
  remove_words: The previous rotation will continue. If there is none, no one will be on call at this tier.
  remove_yes: Yes, remove it
  rotation: Change rotation
  rotation_words: The rotation applies from the date you choose until a newer one replaces it. If the date has passed, it applies from now, and turns are counted from that date. Leave the list empty if no one should be on call.
  begins: From {day} at {time}
  begins_on: Start date
  hand_over: Handover time
  turn: How long is each shift?
  every:
    '1': One day
    '7': One week
  people: Who is in the rotation?
  turn_of: Person {number}
  empty: No one
  phones: Fallback phones
  phones_words: These are called if no one on the roster acknowledges the incident. One number per line.
  test: Send a test alert
  test_words: We will call your mobile and send an SMS, as we would for a real incident.
  test_me: Call me now
  rung: We are calling you now.
  calendar: Your shifts are included.
field:
  shift_gained: "{name} gets a shift from {starts} to {ends}. Later shifts may also change."
  all_shifts_lost: "{name} loses every shift in this rotation from {starts}."
  shift_lost: "{name} loses a shift from {starts} to {ends}. Later shifts may also change."
  shift_unstaffed: "No one will be on call at this tier from {starts}."
  override_mismatch: "{name} covers {starts} to {ends} through a swap or as a stand-in. That still applies, but no longer matches the shift in the rotation."
  swap_mismatch: "{name} would take {starts} to {ends} in an unanswered swap, which no longer matches the shift in the rotation."
  rotation_resumes: "The earlier rotation from {starts} will apply again."
escalation:
  title: Escalation plan
  lead: Who is alerted, how, and how long we wait for an answer.
  then: If no one answers, we call the fallback phones and start again.
  step: Step {number}
  who: Who
  how: How
  calls:
    'yes': Call and SMS
    'no': SMS only
  minutes: Minutes to respond
  times: Attempts before calling the fallback phones
incoming:
  place: Call to the duty centre
  outcome:
    answered: The duty officer answered.
    unanswered: No one answered.
    given_up: The caller hung up before anyone answered.
  call_back: Call back.
  caller: Caller
  hidden: Caller with a withheld number
  press: Call to the duty centre. Press 1 to answer.
  thanks: Thank you. We will call you as soon as we can. If lives are in danger, call 110.
  say_it: We cannot reach the duty officer right now. Say your name and phone number, where it is and what has happened. We will call you as soon as we can.
