by_post:
  receipt:
    next: The case goes to a caseworker. We will answer by letter.
    next_zone: The case goes to {zone}. We will answer by letter.
    summary_heading: What we have registered
  deficiency:
    how: Send your answer by post or e-mail, and give the case number. If you need more time, tell us before the deadline. If this letter was sent after its date, the deadline is extended by the same number of days.
    marked: See page {page} of the document.
  decision:
    appeal_stands: If you have received an earlier letter about this decision, the period runs from that letter.
    appeal_how: Send us the appeal in writing, by post or e-mail. Say which decision you appeal, what you want changed, and why (§[appeal_form] of the Public Administration Act).
  acceptance:
    next: Tell us which firm will do the work, unless it is already done.
  closing:
    asked: We asked for information on {asked}, with the deadline {due}, but have not had a complete answer.
    next: To have the work considered, you must send a new application.
  completion:
    nature: This letter confirms only what it states. Those who did the work are responsible for its quality. It is not a certificate of completion under the Planning and Building Act.
  cover:
    title: Enclosure
    enclosed: "Enclosed: {title}"
  # The first paragraph of each kind of record that is posted.
  record:
    extend: "We need more time for the case, and expect to answer by {day}. The reason is:"
    set_answer_date: The deadline for replying to the deficiency letter is now {day}.
    time_granted: You have asked for more time. The new deadline is {day}.
    time_refused: "You have asked for more time. We cannot grant it, so the deadline is unchanged. The reason is:"
    waive_items: You need not reply to the items below. Any other items in the deficiency letter still apply.
    withdraw_letter: We withdraw the deficiency letter and continue with the case. You need not reply to the items below.
    remind: The deadline for replying to the deficiency letter was {day}. Unless we have a reply within ten working days of sending this letter, we may close the case without considering it.
    remind_of_documentation: The work is reported as completed, but some documentation is missing. The deadline is {day}. Contact us if you are unsure what remains.
    remind_of_duty: We remind you of the task below, which follows from the permit. The deadline is {day}. Write to us when it is fulfilled.
    remind_of_work: The work has not been reported as completed. The deadline is {day}. Report it and send us the documentation, or ask for more time.
    warn_of_lapse: We have no report that the work has started. Unless it starts by {day}, the permit lapses. Tell us when it has begun.
    lapse: The work was not reported as started in time, and the permit no longer applies. To do the work, you must apply again.
    return_documentation: We cannot approve the documentation yet. Correct what is listed below, and send it to us by {day}.
    return_item: "We cannot approve the documentation named below. Correct it, and send it to us again. The reason is:"
    close: We have closed the case.
    close_unaccepted: We have closed the case without accepting the notice. This letter does not allow the work to start. If it is to be done, you must send a new notice.
    undo_work_report: "We have cancelled the report that the work was started or completed. Report it again when the time comes. The reason is:"
    reopen: "We have reopened the case. The reason is:"
    reopen_notice: "Our answer to the notice no longer applies, and we are handling it again. Do not start the work until you have a new answer. The reason is:"
    admit_appeal: The appeal came after the deadline, but we will consider it (Public Administration Act §[late_appeal]).
    reject_appeal: "We dismiss the appeal, and the decision remains in force. You may appeal this dismissal to us in writing within three weeks of receiving this letter. The reason for it is:"
    send_on_appeal: We have not changed the decision, and have forwarded the appeal to the appeal body, which will decide it.
    overturn_decision: The appeal has succeeded. The decision no longer applies, and the case is being handled again.
    uphold_decision: The appeal body has decided the appeal, and the decision remains in force.
    notify_of_appeal: Another party has appealed the decision in this case. The decision applies until the appeal is settled, but it may be changed. Contact us if you want a copy of the appeal or wish to comment.
    notify_of_transfer: The firm named above now follows up the case for you in Entreprenørportalen, and gets our messages. If this is wrong, please tell us.
    notify_of_withdrawn_appeal: The other party has withdrawn the appeal, and the decision remains in force.
    announce_reversal: "We are considering reversing the decision in the case (Public Administration Act §[reversal]). You may comment by {day}. The reason is:"
    drop_reversal: "We withdraw the notice of reversal, and the decision stands. The reason is:"
    reverse_decision: "We set the decision aside, and will decide the case again. If work was approved, it must wait for the new decision. The reason is:"
    overturn_reversal: The appeal against the reversal has succeeded, and the case will get a new decision in line with that.
    release_hold: "The work need not wait for the other case. It may be done as approved in this one. The reason is:"
    end_permit: "The permit has ended, and you need no longer report on it. The reason is:"
    restore_permit: "The permit was ended by mistake. It applies again, with the same tasks. The reason is:"
    cancel_appeal: An appeal was registered on this case by mistake. You can disregard it, and the decision remains in force.
  # The same, when the deadline has passed.
  late:
    remind_of_documentation: The work is reported as completed, but some documentation is missing. The deadline was {day}. Send it as soon as you can.
    remind_of_duty: We have had no report on the task below, which follows from the permit. The deadline was {day}. Tell us as soon as it is fulfilled.
    remind_of_work: The work has not been reported as completed. The deadline was {day}. Report it and send us the documentation, or ask for more time.
  other_party:
    admit_appeal: The other party's appeal came after the deadline, but we will consider it (Public Administration Act §[late_appeal]).
    reject_appeal: "We have rejected the other party's appeal, and the decision remains in force. The appellant can appeal the rejection."
    send_on_appeal: We have not changed the decision, and have sent the other party's appeal to the appeal body, which will decide it.
    overturn_decision: The other party's appeal has succeeded. The decision no longer applies, and the case will be handled again. Wait with the work until you get a new decision.
    uphold_decision: The appeal body has decided the other party's appeal, and the decision remains in force.
