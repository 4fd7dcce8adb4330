two_steps:
  title: Login in two steps
  lead: The date and the explanation are shown at login and when somebody registers a mobile.
  always: Everyone must always log in with two steps. The date does not change that, it only says when you introduce it.
  since: Introduced from
  since_help: Shown on the login page until that day. Leave it empty to show no date.
  why_help: Say why you ask for two steps. Bokmål must be filled in when another language is. When all are empty the portal's own words are shown.
  save: Save
  change: Change
  told_from: Introduced from {day}
  no_day: No date chosen
  ahead: From {day} everyone logs in with two steps
  ahead_words: If you have not registered a mobile number, you are asked to when you log in. Feel free to do it now.
refusal:
  ExplanationMissing: Write the explanation in bokmål as well.
trail:
  did:
    two_factor_policy_set: Set from when and why two steps
