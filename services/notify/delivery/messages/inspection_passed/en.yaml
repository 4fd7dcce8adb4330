sms: "{kind}: passed. {link}"
email:
  subject: "{kind}: passed"
  body: |
    Hello,

    {utility} has inspected the work, and it has passed.

    {kind}
    {place}
    Order {order} in case {number}

    {reason}
  action: See the order
