frame:
  regards: Regards,
  no_reply: You cannot reply to this e-mail. Write to us in the portal.
  reply: If you answer this e-mail, your answer is put on the case, with its attachments.
reply:
  original: Original e-mail.eml
  no_text: (The e-mail has no text.)
  continues: (The rest of the text is in the original e-mail.)
  end_of_text: the end of the text
outcome:
  approved: approved
  approved_with_conditions: approved with conditions
  refused: refused
  dismissed: dismissed
appeal: You may appeal the decision {until}.
expected:
  by: We expect to have processed the case by {day}.
  open: We will contact you as soon as the case has been processed.
completeness:
  complete: Every item has been answered.
  partial: Some items are still open.
after_waiving:
  information_requested: 'Answer the other items in the portal {due}.'
  supplemented: We are reading the answers you have sent. There is nothing for you to do now.
  in_progress: We are going on with the case. There is nothing for you to do now.
case:
  numbered: case {number}
  draft: the draft "{type}"
rejection:
  checksum: The file did not arrive whole.
  size: The file is empty or too large.
  type_not_allowed: This type of file cannot be used here.
  type_mismatch: The content does not match the type in the file name.
  unreadable: The file is damaged and cannot be opened.
  encrypted: The file, or something attached inside it, is protected by a password.
  too_large_image: The image has too many pixels.
  too_complex: The file takes too much work to check. Save it again in a common program, or split it.
  nested: There are files inside the file that cannot be checked. Upload them one by one.
  has_programs: The file holds macros or other programs. Save it without them, or as a PDF.
  infected: There is a virus in the file. Check the computer it came from.
blocks:
  new_cases: new cases
  supplements: supplements
  orders: orders
and: and
page:
  asked: '{by} asks you to take over an incident.'
  nameless: somebody who gave no name
  water_off:
    'yes': The water is off.
    partly: The water is partly off.
  press_to_answer: Call to the duty centre. Press 1 to answer.
  nobody_answers: We cannot reach the duty officer. Please call again in a moment. If lives are in danger, call 110.
  danger: 'Danger: {hazards}.'
  written: 'Written {day} at {time}, without coverage until now.'
  unreadable: The report could not be read. See the list of the duty centre
  more:
    one: one more report
    other: '{count} more reports'
reporter:
  subscriber: subscriber
  rorlegger: plumber
  entreprenor: contractor
  police_fire: police or fire brigade
  employee: employee
severity:
  '1': CRITICAL
  '2': HIGH
  '3': MEDIUM
  '4': LOW
severity_changed: Severity changed from {before} to {now}
hazard:
  ice: ice on the road
  undermining: undermining
  traffic: traffic
  electricity: electricity
  landslide: landslide
  other: other
place:
  property: gnr. {gnr} bnr. {bnr}
  position: 'Position {lat}, {lon}'
  near: Near {address}
  unknown: not given
order:
  urgent: urgent, time to be agreed
  untimed: no time agreed
  called_off:
    nothing_to_turn_on: the water is not shut off after all
    done: the work is reported done
    closed: the case is closed
    anew: the case is to be decided anew
documentation_unsent: the documentation is not sent to be checked
documentation_missing:
  one: one part is missing
  other: "{count} parts are missing"
colleague: A colleague
text_answer:
  taken: "Thank you. You have taken it: {what}."
  ring_back: "Call the reporter: {phone}."
  not_understood: "It has not been taken: {what}. Reply just 1 to take it."
  more:
    one: "One more is waiting: {what}. Reply 1 to take it."
    other: "{count} more are waiting, first: {what}. Reply 1 to take it."
  nothing_open: "No emergency is waiting for an answer."
  taken_by: "{name} has already taken it: {place}."
test_alarm:
  title: Weekly test of the on-call alarm
  what_to_do: Press 1 when it rings, or reply 1 to the text. If nobody takes it, the leader is told.
  worked: The alarm works.
duty_line:
  first: the shift
  second: the backup shift
  leader: the leader's shift
  nobody: Nobody
in_return:
  swap_asked: "{name} takes your shift from {starts} to {ends} in return."
  swap_accepted: "You take the shift from {starts} to {ends} in return."
