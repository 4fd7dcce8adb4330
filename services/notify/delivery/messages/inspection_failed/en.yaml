sms: "{kind}, {place}: NOT in order. Do not fill it in. Read what must be put right: {link}"
email:
  subject: '{kind}: not in order'
  body: |
    Hello,

    {utility} has looked at the work. It is not in order. Do not fill in the trench before it is put right, and order a new inspection.

    {kind}
    {place}
    Order {order} in case {number}

    {reason}
  action: See what must be put right
