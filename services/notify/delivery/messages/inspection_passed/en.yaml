sms: "{kind}, {place}: in order. {link}"
email:
  subject: '{kind}: in order'
  body: |
    Hello,

    {utility} has looked at the work. It is in order.

    {kind}
    {place}
    Order {order} in case {number}

    {reason}
  action: See the order
