sms: "{kind}, {window}: we cannot come. Read why: {link}"
email:
  subject: Order {order} has been rejected
  body: |
    Hello,

    {utility} cannot carry out order {order} in case {number}.

    {kind}
    {place}
    {window}

    {reason}
  action: See the order
