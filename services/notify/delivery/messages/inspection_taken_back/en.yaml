sms: "{kind}, {place}: the result we reported does not count. Do not fill in the trench. See the order: {link}"
email:
  subject: '{kind}: the result does not count'
  body: |
    Hello,

    {utility} has told you how it went. That was a mistake, and the result does not count. Do not fill in the trench before we have looked at it.

    {kind}
    {place}
    {window}
    Order {order} in case {number}

    {reason}
  action: See the order
