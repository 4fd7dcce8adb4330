sms: "{kind}, {place}, {window} is postponed. Choose another time: {link}"
email:
  subject: 'Order {order} is postponed'
  body: |
    Hello,

    Order {order} in case {number} is postponed. Choose another time in the portal.

    {kind}
    {place}
    {window}

    {reason}
  action: Choose another time
