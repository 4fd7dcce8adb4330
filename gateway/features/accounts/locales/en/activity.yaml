activity:
  title: Your activity
  lead: Your activity on cases, documents and messages, newest first.
  account: Logins and changes to your account
  none: No activity yet.
