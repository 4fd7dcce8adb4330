two_steps:
  title: Two-factor login
  lead: The date and explanation are shown at login and when someone registers a mobile number.
  always: Two-factor login is always required for everyone. The date does not change this. It only tells users when you are introducing it.
  since: Start date
  since_help: Shown on the login page until that day. Leave blank to show no date.
  why_help: Explain why you require two-factor login. If you fill in any language, you must also fill in Bokmål. If all are blank, the default text is shown.
  save: Save
  change: Change
  told_from: Starts {day}
  no_day: No date set
  ahead: Two-factor login is required from {day}
  ahead_words: If you have not registered a mobile number, you will be asked for one when you log in. You can do this now.
refusal:
  ExplanationMissing: Enter the explanation in Bokmål as well.
trail:
  did:
    two_factor_policy_set: Set the date and reason for two-factor login
