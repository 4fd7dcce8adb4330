sms: "{kind}: booked {window}. {plan} {link}"
email:
  subject: "{kind}: booked for {window}"
  body: |
    Hello,

    {utility} will come {window}. {plan}

    {kind}
    {place}
    Order {order} in case {number}

    {reason}
  action: See the order
