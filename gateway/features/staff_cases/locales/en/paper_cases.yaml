from_applicant:
  title: Register something received
  lead: What came from {name} outside the portal.
  reply: Reply to the deficiency letter
  other_party: Appeal from the owner or another party
  action:
    supplement: Supplement
    request_more_time: Request for more time
    withdraw: The applicant withdraws the case
    report_start: Report that the work has started
    deliver_item: Documentation
    deliver_completion: Completion report
    deliver_final_documentation: All documentation is delivered
    answer_duty: Report of a completed task
    appeal: Appeal from the decision's recipient
    withdraw_appeal: The appeal is withdrawn
  not_open: This cannot be registered in the case's present state.
  received_help: Deadlines count from this day.
  answered: Which items are answered?
  answered_help: The other items stay open.
  no_item: None of the items
  no_item_yes: Register it as a supplement
  same_person: Who is the new client?
  same_person_yes: The applicant. Correct the recipient of letters and the invoice.
  same_person_no: Someone else. The applicant still gets letters and the invoice.
  text: What does the applicant write?
  reason: The applicant's reason
  until: Requested deadline
  until_help: You then grant or refuse it on the case page.
  started_on: The work started
  completed_on: The work was completed
  day_help: Without a date, the day of receipt is used.
  keep_orders: Keep the orders
  cancel_orders: Cancel them
  delivered: What is delivered?
  appeal_text: What is the appeal about?
  appeal_help: This text is in the letter to the appeal body.
  posted_on_help: The date of the postmark. The appeal is in time if it was posted by the deadline.
  posted_on: Posted on
  submit: Register
  registered: Received {day}. Registered by {name}.
  registered_by: registered by {name}
  by_other_party: From a party other than the applicant. The appeal is a case of its own, and the applicant can ask to see it.
  read_by_both: If the decision is set aside, the applicant of the appealed case also reads the reasons. Write nothing shielded in them.
  appeal_too: If you also wish to appeal, write the appeal under Messages before the deadline. We then handle the appeals together.
  more_appeals: If more appeals arrive, add them as documents and handle them together.
  other_than: Appeal from someone other than {name}
  own_appeal: If the recipient of the decision or order appeals, register the appeal from that case and not here.
posting:
  title: Letters to post
  lead: The portal does not send letters to private persons. Print them, send them, and mark them as sent.
  state:
    waiting: Not sent
    sent: Sent
    not_needed: Not to be sent
  waiting:
    one: One letter has not been sent.
    other: "{count} letters have not been sent."
  go: Print and send
  must_post: The letter must be posted.
  none: No letters here.
  overtaken:
    case_changed: Outdated. The case has changed since the letter was written, so it should not be sent.
    date_passed: Outdated. The date in the letter has passed, so the recipient needs a new one.
  replace: Write again
  wrong_address: The address has since been corrected to {address}. If the letter did not arrive, move it back to “Not sent” and send it again.
  choose_all: Select all
  shown: Showing {shown} of {total}.
  written: Written {day}
  print: Print the selected
  print_help: Print on one side, so that each letter has its own sheets.
  sent_on: Day sent
  sent_on_help: Reply periods run from this day, and appeal periods from three working days later.
  mark_sent: Mark as sent
  undo: Move back to "Not sent"
  appeal_waits: The appeal period begins when the letter has been sent.
  no_letterhead: Letters lack the utility's postal address, phone and e-mail. An administrator adds them.
  timeline:
    request_information: Deficiency letter written
    answer_interim: Interim answer written
    return_documentation: The documentation must be corrected
    remind: Warning of closing written
    receive: The case was given a number
    remind_of_documentation: Reminder written
    remind_of_duty: Reminder written
    remind_of_work: Reminder written
    warn_of_lapse: Warning of lapse written
unlinked:
  title: Appeals not linked to their decision
  lead: These appeals were registered on paper without any change to the case that they concern.
  about: Concerns {number}. Received {day}.
  cannot: That case does not exist, or has no earlier decision that can be appealed now. Check the appeal's case number.
  overturned: The appeal succeeded, but the decision is still in force. When an approver links them, the decision is overturned.
  link: Link to the decision
  elsewhere: Settled in another way
  none: Every appeal is linked to its decision.
action:
  cancel_registration: Cancel the registration
reason:
  has_firm: The case belongs to a firm.
  was_decided: The case has had a decision.
timeline:
  attach_firm: A firm was attached to the case
  cancel_appeal: The appeal was registered by mistake
  notify_of_appeal: Notice of the appeal written
  notify_of_withdrawn_appeal: Notice of the withdrawal written
  cancel_registration: The registration was cancelled
  correct_registration: The registration was corrected
  link_appeal: The appeal was linked to the decision
  settle_unlinked_appeal: The appeal was settled in another way
  post_letter: Letter sent
  notify_of_transfer: Letter to the applicant about the firm
  reissue_letter: The letter was written again
  unpost_letter: The letter has not been sent after all
sent_message:
  case_attached: Attached to a case
trail:
  did:
    registration_corrected: Registration corrected
    posting_recorded: Periods updated after posting
    person_notified: Letter to the applicant written
    receipt_reissued: Receipt written again
    letter_posted: A letter's day of sending changed
    posting_changed: Changed whether a letter is to be sent
