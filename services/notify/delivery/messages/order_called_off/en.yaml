sms: "{kind}, {window}: cancelled because {why}. {link}"
email:
  subject: Order {order} has been cancelled
  body: |
    Hello,

    {utility} will not be coming because {why}.

    {kind}
    {place}
    {window}
    Order {order} in case {number}

    {reason}
  action: See the order
