trail:
  did:
    appeal_handled: Appeal handled
    case_appealed: Decision appealed
    case_closed_unanswered: Case closed unanswered
    case_closed: Case closed
    case_extended: Time extended
    case_lapsed: Approval lapsed
    case_reopened: Case reopened
    interim_answer_given: Interim answer given
    lapse_warned: Warned of lapsing
    letter_reminded: Reminded of a deficiency letter
    work_started: Work started
action:
  appeal: Appeal against the decision
  withdraw_appeal: Withdraw the appeal
  admit_appeal: Consider the appeal although it is late
  reject_appeal: Reject the appeal
  send_on_appeal: Report the appeal as sent to the appeal body
  overturn_decision: Set the decision aside
  uphold_decision: The decision stands
  close: Close the case
  close_unanswered: Close unanswered
  reopen: Open the case again
  extend: Extend the time
  report_start: Report the start
timeline:
  appeal: Appeal received
  withdraw_appeal: Appeal withdrawn
  admit_appeal: Appeal considered although late
  reject_appeal: Appeal rejected
  send_on_appeal: Appeal sent to the appeal body
  overturn_decision: Decision set aside
  uphold_decision: 'Appeal body: the decision stands'
  close: Case closed
  close_unanswered: Closed unanswered
  reopen: Case opened again
  extend: Time extended
  report_start: Start reported
  remind: Reminder of the deficiency letter
  warn_of_lapse: Warning that the approval lapses
  lapse: Approval lapsed
  answer_interim: Interim answer sent
reason:
  limit_passed: The time is over or does not run.
  closing_not_announced: The case can be closed unanswered once the firm has been told and the notice period is over.
  nothing_to_appeal: The case has no decision that can be appealed.
  appeal_not_late: The appeal came in time.
  appeal_sent_on: The appeal is with the appeal body.
  appeal_has_case: The appeal was sent in as a case of its own, and is handled there.
  appeal_late: The appeal came too late. A leader decides whether it is considered.
  appeal_not_sent_on: The appeal has not been sent to the appeal body.
  already_started: The start has been reported.
  not_yet: The time is not over.
refusal:
  CaseChanged: "The case has changed since you opened the page: the firm has sent something, or another decision is proposed. Read it again first."
  LimitPassed: The time is over or does not run, and cannot be extended.
  BadExtension: The new date must be later than the one the firm was told.
  ClosingNotAnnounced: The case can be closed unanswered once the firm has been told and the notice period is over.
  NothingToAppeal: The case has no decision that can be appealed.
  AppealElsewhere: This cannot be done with the appeal now.
field:
  water_off: The water is off, and nobody has ordered it on again.
  somebody_comes: Somebody is to come to an order. It will be called off.
  not_in_order: The trench was not in order when we last looked at it, and no new inspection has been ordered.
  work_not_done: The work is approved but not reported as done. The firm can order and deliver nothing more in the case.
  nobody_decides: Nobody but you can decide, and nobody decides their own proposal. Let a colleague propose.
  approvers_away: 'Everybody who can decide is away now. They are told all the same. If it is urgent, an administrator can make a colleague an approver.'
  question_open: The firm is waiting for an answer to a question.
  date_not_later: Choose a later date.
  short_notice: The firm gets less than three working days. Correct the date, or tick that it is right.
  far_ahead: The date is more than twelve weeks ahead. Correct it, or tick that it is right.
documents:
  letter:
    interim: Interim answer
    closing: Closing letter
catalogue:
  class:
    appeal: Appeal
life:
  close_anyway: Close the case anyway
  sure: The time is right
  received: Received
  complete: Everything received
  not_complete: Not yet
  lapses: Lapses
  lapses_words: Unless work has begun {day}
  started: Work begun
  reason: Reasons
  reason_help: The firm can read them.
  reason_optional: Note to the firm
  until: New date for the answer
  until_help: The firm is told. Must be done before the time is over.
  close_words: The case is closed and the firm is told.
  close_unanswered_words: The firm gets a letter saying that the case was closed unanswered and that a new application is needed.
  take_note: Take note
  take_note_words: The notice is recorded, the case is closed and the firm is told.
  closed_unapproved: The case is closed, and the work has not been approved.
  noted: We have recorded the notice. The case is closed.
  reopen_words: The case is handled anew. The reasons stand in the history.
  reopen_by_approver: An approver can open the case again.
  reopen_closed_words: The case is again as it was before it was closed. The reasons stand in the history.
  start_words: Once the work has begun, the approval does not lapse.
  start_now: Yes, the work has begun
  again: New application based on this one
  more: Send more to the case
  more_text: What do you want to add?
  more_files: Files
  more_send: Send
appeals:
  title: Appeal
  own: Appeal case {number}
  received: Received {day}
  limit: 'Time limit: {day}'
  body: 'Appeal body: {body}'
  state:
    in_time: In time
    late: Late
    admitted: Considered
    sent_on: With the appeal body
    withdrawn: Withdrawn
  settled: Settled {day}
  earlier: Earlier decisions
  text: What do you appeal against, and what do you want changed?
  text_help: Say why you find the decision wrong.
  files: Attachments
  files_later: If you have attachments, send them in a message on the case when the appeal is sent.
  late_words: The time limit was {day}. You may still appeal, and we decide whether it is considered.
  in_time_words: The time limit is {day}.
  work_goes_on: The permit holds while we handle the appeal, so you can go on working. Report the work done when the appeal is settled.
  send: Send the appeal
  view: Our assessment
  view_help: Stands in the letter to the appeal body. The firm gets a copy.
  with_body: The appeal is with the appeal body, which decides on it.
  awaited: The appeal body has the appeal. Enter what it found when its answer is here.
  found: What did the appeal body find?
  withdraw_words: The decision stands as it is.
