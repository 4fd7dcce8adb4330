sms: "{kind}: FAILED. Do not backfill. See what must be corrected: {link}"
email:
  subject: "{kind}: failed"
  body: |
    Hello,

    {utility} has inspected the work, and it did not pass. Do not backfill the trench until the work has been corrected. Order a new inspection.

    {kind}
    {place}
    Order {order} in case {number}

    {reason}
  action: See what must be corrected
