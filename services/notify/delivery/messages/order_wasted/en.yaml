sms: "{kind}: we came, but could not do the work. Choose a new time: {link}"
email:
  subject: "{kind}: we could not do the work"
  body: |
    Hello,

    {utility} came, but could not do the work. Choose a new time in the portal.

    {kind}
    {place}
    {window}
    Order {order} in case {number}

    {reason}
  action: Choose a new time
