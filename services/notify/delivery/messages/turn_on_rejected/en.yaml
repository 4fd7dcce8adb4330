sms: "The water is still off. {kind}, {window}: we cannot come. Order another time: {link}"
email:
  subject: 'The water is still off, case {number}'
  body: |
    Hello,

    {utility} cannot carry out order {order} in case {number}. The water is still off and will not be turned back on automatically. Order another time slot, or call us.

    {kind}
    {place}
    {window}

    {reason}
  action: See the order
