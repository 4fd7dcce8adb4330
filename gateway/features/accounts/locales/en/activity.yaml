activity:
  title: What you have done
  lead: What you have done in cases, documents and messages here, newest first.
  account: Logins and changes to your user
  none: You have done nothing here yet.
