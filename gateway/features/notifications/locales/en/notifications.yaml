# Notification preferences.
notifications:
  title: Notifications
  lead: Choose how you are notified about your cases.
  how: Non-urgent notifications
  texts: Also send by SMS
  new_work: Email about new work
  new_work_help: Each new case from a firm, each new firm, and replies on cases without a caseworker, according to your roles.
  gathered: Combine in one email digest
  gathered_help: Sent at 07:00 on working days.
  days_off: No SMS at weekends or on public holidays
  quiet_from: No SMS from
  quiet_until: until
  quiet_words: This applies to all non-urgent SMS messages. Codes and account security alerts are always sent immediately.
  save: Save
  saved: Saved. This applies from your next notification.
  muted: Cases with fewer notifications
  former_case: Previous case
  always: Notifications you always get
  always_words: Decisions, deadlines and other required notifications are sent immediately, even for cases with fewer notifications.
  which: View the list
  of_case: Notifications for this case
  to_case: Back to the case
  is_muted: You are only notified of decisions, deadlines and other essential updates.
  is_told: You are notified of everything that happens on this case.
  tell: Notify me of everything
  mute: Only notify me of important updates
