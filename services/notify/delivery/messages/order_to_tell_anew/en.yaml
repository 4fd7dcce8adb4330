sms: "{kind}, {place}: new time {window}. Those affected have been told the wrong time. Tell them again. {link}"
email:
  subject: 'Tell those affected again: {kind}, {window}'
  body: |
    Hello,

    {utility} comes {window}. Those affected have been told the wrong time. Tell them again, and say so in the portal when it is done.

    {kind}
    {place}
    Order {order} in case {number}

    {reason}
  action: See the order
