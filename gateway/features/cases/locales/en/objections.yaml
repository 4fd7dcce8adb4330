objections:
  title: Read this before you decide
  confirm: I have read the warnings at the top of the case and want to continue
  reason: "Reason: {text}"
  no_reason: Nobody has given a reason.
  why: Why is the difference acceptable?
  see_files:
    one: See 1 attachment on the case
    other: See {count} attachments on the case
  see_survey:
    one: See the difference
    other: See {count} differences
  blocked_by: "Cause: {kind}"
  reopen_words: The notice is processed again, and the applicant is notified. Any fee is credited, and pending orders are cancelled.
  undo_report_words: The latest report of start or completion no longer applies, and the applicant is notified. Delivered documentation remains.
  kind:
    opinion_answered: Opinion given
    opinion_open: Waiting for an opinion
    firm_suspended: The firm is suspended
    unread_message: Unread message from the firm
    supplement: Supplement from the applicant
    survey_differs: Survey differs from the permit
    survey_pending: Survey not yet compared
field:
  opinion_answered: Another unit has given its opinion. Read it on the case, and confirm.
  opinion_open: The case is waiting for an opinion. Confirm on the case if you do not want to wait.
  firm_suspended: The firm is suspended. Confirm on the case if you want to proceed anyway.
  unread_message: The firm has sent a message. Read it on the case, and confirm.
  supplement: The applicant has added something to the case. Read it on the case, and confirm.
  survey_differs: The survey differs from the permit. Review the differences on the case, and confirm.
  survey_pending: The survey has not been compared with the permit yet. Wait a moment, or confirm.
  difference_unexplained: The applicant has not explained the difference in the survey. Say why it is acceptable, or return the survey.
action:
  undo_work_report: Cancel the report of start or completion
  reopen_notice: Undo the acceptance
timeline:
  undo_work_report: The report on the work was cancelled
  reopen_notice: Acceptance undone
reason:
  nothing_to_undo: The notice has not been accepted, or the work has started.
