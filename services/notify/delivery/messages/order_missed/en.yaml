email:
  subject: "Order {order} needs a new time"
  body: |
    Hello,

    We are sorry that we did not confirm the order before its time had passed.

    {kind}
    {place}
    The requested time was {window}
    Case {number}

    Choose a new time, or cancel. If the work was done anyway, you need not do anything.
  action: Open the order
