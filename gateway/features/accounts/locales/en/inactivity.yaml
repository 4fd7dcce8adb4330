inactivity:
  title: Inactive accounts
  lead: The owner is warned, then the account is locked and finally deleted. Archived documents keep the name.
  warn_days: Days without a login before the warning
  warn_help: From 90 to 3650.
  rest_days: Days from warning to locking
  rest_help: From 14 to 365. An administrator can unlock the account.
  erase_days: Days from locking to deletion
  erase_help: From 30 to 3650.
  several: If a person has access at several utilities, the longest period applies.
trail:
  did:
    inactivity_times_set: Set the time limits for inactive accounts
