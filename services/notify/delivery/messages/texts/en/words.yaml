frame:
  regards: Regards,
  no_reply: You cannot reply to this email. Our contact details are in the portal.
  reply: If you reply to this email, your reply and any attachments will be added to the case.
reply:
  original: Original email.eml
  no_text: (The email has no text.)
  continues: (The rest of the text is in the original email.)
  end_of_text: the end of the text
outcome:
  approved: approved
  approved_with_conditions: approved with conditions
  refused: refused
  dismissed: dismissed
outcome_statement: statement given, not a permit to start
outcome_until: "{outcome} until {day}"
appeal: You may appeal the decision {until}.
expected:
  by: We expect to have processed the case by {day}.
  open: We will contact you as soon as the case has been processed.
completeness:
  complete: Every item has been answered.
  partial: Some items are still open.
after_waiving:
  information_requested: 'Answer the other items in the portal {due}.'
  supplemented: We are reviewing your answers. You do not need to do anything now.
  in_progress: We will continue processing the case. You do not need to do anything now.
case:
  numbered: case {number}
  draft: the draft "{type}"
rejection:
  checksum: The file was not fully uploaded.
  size: The file is empty or too large.
  type_not_allowed: This file type cannot be used here.
  type_mismatch: The content does not match the file extension.
  unreadable: The file is damaged and cannot be opened.
  encrypted: The file, or an attachment inside it, is password-protected.
  too_large_image: The image has too many pixels.
  too_complex: The file is too complex to check. Save it again in a standard program, or split it.
  nested: The file contains other files that cannot be checked. Upload them separately.
  has_programs: The file contains macros or other programs. Save it without them, or as a PDF.
  infected: The file contains a virus. Check the computer it came from.
blocks:
  new_cases: new cases
  supplements: supplements
  orders: orders
and: and
page:
  asked: '{by} asks you to take over an incident.'
  nameless: an unnamed person
  water_off:
    'yes': The water is off.
    partly: The water is partly off.
  press_to_answer: Call to the duty centre. Press 1 to answer.
  nobody_answers: We cannot reach the duty officer. Please call again in a moment. If lives are in danger, call 110.
  danger: 'Danger: {hazards}.'
  written: Written {day} at {time}, no signal until now.
  unreadable: The report could not be read. See the duty centre's list
  more:
    one: one more report
    other: '{count} more reports'
reporter:
  subscriber: customer
  rorlegger: plumber
  entreprenor: contractor
  police_fire: police or fire brigade
  employee: employee
severity:
  '1': CRITICAL
  '2': HIGH
  '3': MEDIUM
  '4': LOW
shut_off_undone: The shut-off {order} was not done after all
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
  near: Confirm or move it now.
  passed: The time has passed. Set a new time, or mark the work as done.
  moved_from: "Moved from {window}."
  turn_on: "The water is turned back on {window}."
  notify: You must notify those affected.
  notify_again: You must notify those affected again.
  called_off:
    nothing_to_turn_on: the shut-off is not going ahead
    done: the work is reported done
    closed: the case is closed
    anew: the case is being reconsidered
accepted_by_rule: "The notice was processed automatically, because the answers meet the rule “{rule}”, version {version}. If anything is wrong, or you want a caseworker to look at the notice, write to us on the case."
duty_remains: "Still to do: {duty}. Due by {day}."
documentation_unsent: the documentation has not been submitted
documentation_missing:
  one: one part is missing
  other: "{count} parts are missing"
colleague: A colleague
text_answer:
  taken: "Thank you. Acknowledged: {what}."
  ring_back: "Call the reporter: {phone}."
  not_understood: "Not acknowledged: {what}. Reply just 1 to acknowledge."
  more:
    one: "One more waiting: {what}. Reply 1 to acknowledge."
    other: "{count} more waiting, first: {what}. Reply 1 to acknowledge."
  nothing_open: No incidents are awaiting a response.
  taken_by: "Already acknowledged by {name}: {place}."
test_alarm:
  title: Weekly on-call alert test
  what_to_do: Press 1 when we call, or reply 1 by SMS. If no one does, the duty leader is alerted.
  worked: Alerts work.
duty_line:
  first: the shift
  second: the backup shift
  leader: the leader's shift
  nobody: No one
rotation_effect:
  shift_gained: "You have {line} from {starts} to {ends}."
  shift_lost: "You no longer have {line} from {starts} to {ends}."
  all_shifts_lost: "You no longer have {line} from {starts}, or at any later time."
  override_mismatch: "You still cover {starts} to {ends}, but the shift has changed."
  swap_mismatch: "The swap request for {starts} to {ends} no longer matches a shift."
in_return:
  swap_asked: "{name} takes your shift from {starts} to {ends} in return."
  swap_accepted: "You take the shift from {starts} to {ends} in return."
new_enclosures: 'New enclosures: {number}'
completion_letter: "You can give the completion letter to the customer: {link}"
request:
  limit:
    letter: the reply deadline of the deficiency letter
    permit: the deadline for starting the work
    work: the deadline for reporting the work as completed
  deadline:
    letter: "Reply by {day}."
    permit: "Work must start by {day}."
    passed: The deadline was {day}.
    work: Report the work as completed by {day}.
  settled:
    granted: was granted
    refused: was refused
    withdrawn: was withdrawn
    expired: expired without an answer
    obsolete: is no longer needed
