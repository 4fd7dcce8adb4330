sms: "{kind}: new time {window}. Those affected were given the wrong time. Notify them again. {link}"
email:
  subject: "Notify those affected again: {kind}, {window}"
  body: |
    Hello,

    {utility} will come {window}. Those affected were given the wrong time. Notify them again, then confirm this in the portal.

    {kind}
    {place}
    Order {order} in case {number}

    {reason}
  action: See the order
