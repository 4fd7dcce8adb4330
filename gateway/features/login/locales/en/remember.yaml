remember:
  title: Remembered phones
  choose: Remember this phone
  choose_help:
    one: You stay logged in for one day. Choose this only on your own device with a screen lock.
    other: You stay logged in for {count} days. Choose this only on your own device with a screen lock.
  until: Remembered until {day}
  end: Log out remembered phones
  end_words: Logs the user out wherever “Remember this phone” was chosen. They can log in again as usual.
  policy_lead: Firms' users can choose “Remember this phone”, so that they need not log in again after 30 minutes of inactivity. This does not apply to the utility's staff.
  days: Days until a new login
  days_help: From 0 to 90. Enter 0 to turn the option off.
  applies: A shorter period applies at once, also to those who are logged in. A longer one applies from the next login.
trail:
  did:
    remember_policy_set: Set how long phones are remembered
