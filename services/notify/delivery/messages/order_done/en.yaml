sms: "{kind}: done. Read our message: {link}"
email:
  subject: "{kind}: completed"
  body: |
    Hello,

    {utility} has completed the work and left you a message.

    {kind}
    {place}
    Order {order} in case {number}

    {reason}
  action: See the order
