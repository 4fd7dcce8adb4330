inactivity:
  title: Accounts nobody uses
  lead: The owner is warned, the account is locked, and in the end it is erased. Documents in the archive keep the name.
  warn_days: Days without a login before the warning
  warn_help: From 90 to 3650.
  rest_days: Days from the warning to the lock
  rest_help: From 14 to 365. An administrator can open the account again.
  erase_days: Days from the lock to erasure
  erase_help: From 30 to 3650.
  several: For a person with access at several utilities the longest time counts.
trail:
  did:
    inactivity_times_set: Set the times of unused accounts
