sms: "The water is off, although we said that it was on. See when we will come: {link}"
email:
  subject: The water is off
  body: |
    Hello,

    The water is off, although {utility} said that it was on. Order {order} in case {number} has been reopened.

    {kind}
    {place}
    {window}

    {reason}
  action: See when we will come
