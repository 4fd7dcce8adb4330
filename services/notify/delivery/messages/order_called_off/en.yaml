sms: "{kind}, {place}, {window}: we do not come, because {why}. {link}"
email:
  subject: 'Order {order} is called off'
  body: |
    Hello,

    {utility} does not come, because {why}.

    {kind}
    {place}
    {window}
    Order {order} in case {number}

    {reason}
  action: See the order
