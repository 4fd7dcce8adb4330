record:
  sent_by: Sent by
  generated: This document reproduces what was sent in Entreprenørportalen.
  enclosures.one: One file was enclosed. It is a separate document in the case.
  enclosures.other: '{count} files were enclosed. They are separate documents in the case.'
  filename:
    application: Submitted form
    answer: Answer
    message: Message
    appeal: Appeal
    outcome: Outcome
    order: Order
    internal: Note
  fact:
    order: Order
    kind: Work
    starts_at: Scheduled time
    until: New deadline
    from: From firm
    to: To firm
    former: Released by
    new: Taken over by
    unit: Unit
    via: Link sent to
    agent: Authorised firm
    appeal_body: Appeal body
  title:
    attach_firm: A firm has been attached to the case
    message_by_post: Letter to the applicant
    correct_registration: The registration has been corrected
    cancel_registration: The registration has been cancelled
    remind: Warning that the case may be closed
    remind_of_documentation: Reminder of documentation
    remind_of_duty: Reminder of a task
    remind_of_work: Reminder to report the work as completed
    warn_of_lapse: Warning that the permit will lapse
    application: 'Submitted form: {type}'
    answer: Answer to request for information {letter}
    supplement: Additional information
    message_in: Message from the firm
    message_out: Message to the firm
    accept_notice: The notice is acknowledged
    waive_items: Items waived in request for information {letter}
    withdraw_letter: Request for information {letter} is withdrawn
    deliver_completion: Notice of completion
    return_documentation: The final documentation must be corrected
    return_item: Documentation must be corrected
    approve_documentation: The final documentation is approved
    answer_duty: Task reported as done
    withdraw: The case is withdrawn
    close: The case is closed
    close_unaccepted: The case is closed, and the notice is not accepted
    undo_work_report: The report on the work is cancelled
    reopen_notice: The notice has been reopened
    reopen: The case is reopened
    lapse: The permit has lapsed
    appeal: Appeal against the decision
    withdraw_appeal: The appeal is withdrawn
    notify_of_appeal: Notice of an appeal
    notify_of_transfer: A firm has taken over the case
    notify_of_withdrawn_appeal: Notice that the appeal is withdrawn
    announce_reversal: Advance notice of the reversal of a decision
    drop_reversal: The notice of reversal is withdrawn
    reverse_decision: Reversal of a decision
    overturn_reversal: The appeal against the reversal has succeeded
    release_hold: The hold on the work is released
    end_permit: The permit has ended
    restore_permit: The permit applies again
    cancel_appeal: The appeal was registered by mistake
    admit_appeal: The appeal is admitted
    confirm_timely: The appeal was in time
    reject_appeal: The appeal is dismissed
    send_on_appeal: The appeal is sent to the appeal body
    overturn_decision: The decision is overturned on appeal
    uphold_decision: The decision is upheld on appeal
    transfer: The case is transferred to another firm
    ask_for_new_application: The new firm must apply again
    extend: Longer processing time
    set_answer_date: New deadline for deficiency letter {letter}
    time_requested: Request for more time
    time_granted: More time is granted
    time_refused: More time is refused
    order_work: Order {order}
    order_change: Order {order} is changed
    order_cancel: Order {order} is cancelled
    order_accept: Order {order} is confirmed
    order_move: Order {order} is rescheduled
    order_reject: Order {order} is rejected
    order_postpone: Order {order} is postponed
    order_wasted_trip: Wasted trip for order {order}
    order_complete: Order {order} is completed
    order_report_fault: Fault found at inspection {order}
    order_reopen: Order {order} is reopened
    opinion: Internal opinion
    notes: Notes and remarks on the case
    owner_confirmed: Authority from the owner, confirmed by link
    owner_objected: Objection from the owner
    owner_signed: Signed authority from the owner
  owner: The owner
  registered: This document reproduces what is registered in Entreprenørportalen.
  authority: The recipient of the link has confirmed being the owner, and that the firm is authorised to apply in this case.
  link_proves: The answer shows that someone has access to the phone or mailbox that the link was sent to. It does not prove identity.
  registered_by: Registered by
  received: Received
  other_party: Another party
# What the law says that these letters must contain.
formal:
  announce_reversal: This is an advance notice (Public Administration Act §[advance_notice]), not a decision. The decision applies until we notify you otherwise. Write to us, and give the case number. You have the right to see the case's documents (§[party_access]).
  reverse_decision: You may appeal the reversal to us in writing within three weeks of receiving this letter (Public Administration Act §[right_of_appeal]). Unless we change it, we send the appeal to the appeal body. You have the right to see the case's documents (§[party_access]), and may ask that the reversal does not take effect until the appeal is decided (§[deferral]). The new decision has its own appeal period.
  reject_appeal: If you appeal against the rejection and we do not change it, we send the appeal to the appeal body. You have the right to see the case documents (Public Administration Act, §[party_access]).
  overturn_decision: If the decision is changed in your favour, you may claim substantial and necessary costs. The claim must reach us within three weeks of your receiving the new decision (Public Administration Act, §[costs]).
  ground:
    no_detriment: The reversal is not to the detriment of anyone whom the decision is directed at or directly benefits (Public Administration Act §[reversal_no_detriment]).
    not_notified: The decision had not reached you (Public Administration Act §[reversal_not_notified]).
    invalid: The decision must be deemed invalid (Public Administration Act §[reversal_invalid]).
    other_basis: The right to reverse follows from another act, from the decision itself or from general administrative law (Public Administration Act §[reversal_other_basis]).
  notice_omitted:
    heard: You have already commented on this, or had reasonable time to (Public Administration Act §[advance_notice]).
    urgent: We have not awaited your comments, because the reversal might then have come too late (Public Administration Act §[no_notice_urgent]).
    no_address: We gave no advance notice, because we had no known address (Public Administration Act §[no_notice_address]).
