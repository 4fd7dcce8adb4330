sms: "{kind}: the result we sent is withdrawn. Do not backfill the trench. See the order: {link}"
email:
  subject: "{kind}: result withdrawn"
  body: |
    Hello,

    {utility} sent you an inspection result by mistake, and it has been withdrawn. Do not backfill the trench until we have inspected it.

    {kind}
    {place}
    {window}
    Order {order} in case {number}

    {reason}
  action: See the order
