sms: "{kind}: booked {window}. Order {order}. {link}"
email:
  subject: "{kind}: booked for {window}"
  body: |
    Hello,

    {utility} will come {window}.

    {kind}
    {place}
    Order {order} in case {number}

    {reason}
  action: See the order
