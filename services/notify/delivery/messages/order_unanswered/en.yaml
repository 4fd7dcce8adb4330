email:
  subject: "Order {order} has not been answered: {kind}, {window}"
  body: |
    Hello,

    {firm} is waiting for an answer to the order. {why}

    {kind}
    {place}
    Requested time: {window}
    Case {number}
  action: Open the order
