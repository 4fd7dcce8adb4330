# How somebody wants to hear of what happens.
notifications:
  title: Notifications
  lead: Choose how you want to hear of what happens in your cases.
  how: What can wait
  texts: By text message too
  gathered: Gathered in one e-mail
  gathered_help: At 7 on working days.
  days_off: No text messages on weekends and public holidays
  quiet_from: No text messages from
  quiet_until: until
  quiet_words: This holds for all texts that are not urgent. Codes, and what concerns the security of your account, always come at once.
  save: Save
  saved: Saved. It counts from the next message on.
  muted: Cases you hear less of
  former_case: Earlier case
  always: What you always get
  always_words: Decisions, deadlines and all else we must tell you come at once, also from cases you hear less of.
  which: See what it is
  of_case: Notifications of the case
  to_case: Back to the case
  is_muted: You only hear of decisions, deadlines and all else we must tell you.
  is_told: You hear of all that happens in the case.
  tell: Tell me everything
  mute: Tell me only what matters most
