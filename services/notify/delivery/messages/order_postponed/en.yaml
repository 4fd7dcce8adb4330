sms: "{kind}, {window} is postponed. Choose another time: {link}"
email:
  subject: Order {order} has been postponed
  body: |
    Hello,

    Order {order} in case {number} has been postponed. Choose another time slot in the portal.

    {kind}
    {place}
    {window}

    {reason}
  action: Choose another time
