duties:
  apply: Apply to the municipality for an excavation permit
  title: Obligations
  lead: What you must do after a case is approved, even if the case is closed. You get a reminder before the deadline.
  none: You have no open obligations.
  text: What has been done?
  answer: Report as done
  others_answer: Someone who can act for the firm on this case must report when it is done.
  overdue: Overdue obligations
  overdue_lead: The firms have been reminded before and after the deadline.
  overdue_none: No obligations are overdue.
action:
  answer_duty: Report an obligation as met
timeline:
  answer_duty: Obligation met
  remind_of_duty: Obligation reminder
reason:
  no_duties: The case has no open obligations.
refusal:
  DutyNotFound: The obligation is not open. Someone may have already reported it as met.
trail:
  did:
    duty_answered: Obligation met
    duty_reminded: Obligation reminder sent
sent_message:
  duty_reminder: Obligation reminder
  duty_overdue: Notice of an overdue obligation
