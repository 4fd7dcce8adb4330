sms: "{kind}, {place}: we come {window}. Order {order}. {link}"
email:
  subject: '{kind}: we come {window}'
  body: |
    Hello,

    {utility} comes {window}.

    {kind}
    {place}
    Order {order} in case {number}

    {reason}
  action: See the order
