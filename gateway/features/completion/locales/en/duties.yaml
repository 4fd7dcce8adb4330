duties:
  apply: Apply to the municipality for an excavation permit
  title: Tasks after approval
  lead: What you must do after a case is approved, even if the case is closed. You get a reminder before the deadline.
  none: You have no open tasks.
  text: What has been done?
  answer: Report as done
  others_answer: Someone who can act for the firm on this case must report when it is done.
  overdue: Overdue tasks
  overdue_lead: The firms have been reminded before and after the deadline.
  overdue_none: No tasks are overdue.
action:
  answer_duty: Report a task as done
timeline:
  answer_duty: Task done
  remind_of_duty: Task reminder
reason:
  no_duties: The case has no open tasks.
refusal:
  DutyNotFound: The task is not open. Someone may have already reported it as met.
trail:
  did:
    duty_answered: Task done
    duty_reminded: Task reminder sent
sent_message:
  duty_reminder: Task reminder
  duty_overdue: Notice of an overdue task
