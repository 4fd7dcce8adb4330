harmed:
  title: Cases to review
  lead: These cases were submitted on an older form, which did not say what an approval means.
  none: No cases need a review.
  heading:
    lapsed_in_use: Lapsed, but may be in use
    not_a_permit: Statements that look like permits
    period_too_long: Temporary connections of more than a year
    billing_missed: Meter or fee stop that never reached billing
  remedy:
    lapsed_in_use: The approval should have had no start deadline. Reopen the case if it still applies.
    not_a_permit: The firm can report a start and order work. Remind it that the detailed plans must be approved first, and close the case.
    period_too_long: Agree a new end date with the firm, or ask for a new application.
    billing_missed: The case waits under Water meters. Check whether billing has already been corrected before you register it.
