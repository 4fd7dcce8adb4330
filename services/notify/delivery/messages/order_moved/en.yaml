sms: "{kind}: new time {window}, not {before}. Order {order}. {link}"
email:
  subject: '{kind}: new time {window}'
  body: |
    Hello,

    {utility} cannot come {before} and will come {window} instead.

    {kind}
    {place}
    Order {order} in case {number}

    {reason}
  action: See the order
