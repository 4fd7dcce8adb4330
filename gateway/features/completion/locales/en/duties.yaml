duties:
  apply: Apply to the municipality for a digging permit
  title: Duties
  lead: This is to be done after a case is approved, also when the case has ended. You get a reminder before the deadline.
  none: You have no open duties.
  text: What has been done?
  answer: Report that it is done
  others_answer: Whoever writes for the firm in the case answers when it is done.
  overdue: Overdue duties
  overdue_lead: The firms have been reminded before and after the deadline.
  overdue_none: No duties are overdue.
action:
  answer_duty: Report a duty done
timeline:
  answer_duty: A duty is done
  remind_of_duty: Reminder of a duty
reason:
  no_duties: The case has no open duties.
refusal:
  DutyNotFound: The duty is not open. Somebody may have answered it already.
trail:
  did:
    duty_answered: Duty done
    duty_reminded: Reminded of a duty
sent_message:
  duty_reminder: Reminder of a duty
  duty_overdue: Notice of an overdue duty
