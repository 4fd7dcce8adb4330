on_call:
  label: On call now
  line:
    first: On call
    second: Backup
    leader: Duty leader
  nobody: Nobody is on call
  unreachable: Cannot be called
  has_it: '{name} is on call now. Find a substitute before you take the role or the access away.'
  lost_it: '{name} is on the roster now, but can no longer be called. Find a substitute.'
  at: at {time}
  until: until
  until_further: until further notice
  next: 'Next:'
roster:
  title: Duty roster
  lead: Whoever is on call is rung first when somebody reports an emergency. Then we ring the backup and the duty leader.
  none: No roster yet
  none_words: We ring the reserve phones until somebody is on call.
  flaws: This needs attention
  fault:
    nobody: nobody is on call.
    unreachable: we cannot ring {name}, who has no mobile number or is no longer a duty officer.
    twice: '{name} has two shifts at once.'
  holiday: Public holiday
  later: Later shifts
  further: Show six months ahead
  swap: Ask somebody to take your shift
  own_shift: Which shift?
  colleague: Whom do you ask?
  for_shift: '{name}, if you take {shift}'
  ask: Ask
  swap_asked: '{name} asks whether you can take a shift'
  swap_mine: You have asked {name}
  swap_doubles: With this swap {name} has two shifts at once.
  in_return: 'In return {name} takes:'
  in_return_you: 'In return you take:'
  answer:
    accept: Yes, I take it
    decline: No, I cannot
    withdraw: Withdraw
  override: Let somebody stand in
  override_words: They are on call in this time, whoever's turn it is.
  made_by: Entered by {name}
  line: On call or backup
  person: Who
  from: From
  to: To
  save: Save
  remove: Remove
  remove_rotation: Remove the rotation
  remove_words: The rotation before it goes on. If there is none, the line has nobody on call.
  remove_yes: Yes, remove it
  rotation: Change the rotation
  rotation_words: It counts from the date you choose until a newer one takes over. Choose nobody if there is to be no one on call.
  begins: From {day} at {time}
  begins_on: From date
  hand_over: Hand-over at
  turn: How long does each have the shift?
  every:
    '1': One day
    '7': One week
  people: Who takes turns?
  turn_of: Number {number}
  empty: Nobody
  phones: Reserve phones
  phones_words: These are rung when nobody on the roster takes the incident. One number on each line.
  test: Test the alarm
  test_words: We ring your mobile and send a text, as we do when something happens.
  test_me: Ring me now
  rung: We are ringing you now.
  calendar: Your shifts are included.
escalation:
  title: How we alert
  lead: Who is alerted, how, and how long we wait for an answer.
  then: If nobody answers, we ring the reserve phones and begin again.
  step: Step {number}
  who: Who
  how: How
  calls:
    'yes': Call and text
    'no': Text only
  minutes: Minutes to answer
  times: Times before we ring the reserve phones
incoming:
  place: Call to the duty centre
  outcome:
    answered: The duty officer answered.
    unanswered: Nobody answered. Call back.
    given_up: The caller hung up before anyone answered. Call back.
  caller: Caller
  hidden: Caller with a hidden number
  press: Call to the duty centre. Press 1 to answer.
  thanks: Thank you. We will call you as soon as we can. If lives are in danger, call 110.
  say_it: We cannot reach the duty officer right now. Say who you are, where it is and what has happened. We will call you as soon as we can.
