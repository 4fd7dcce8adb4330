sms: "{kind}, {place}: done. Read our message: {link}"
email:
  subject: '{kind}: done'
  body: |
    Hello,

    {utility} has done the work, and has a message for you.

    {kind}
    {place}
    Order {order} in case {number}

    {reason}
  action: See the order
