email:
  subject: 'New order {order}: {kind}, {window}'
  body: |
    Hello,

    {firm} has sent an order.

    {kind}
    {place}
    {window}
    Case {number}
  action: Open the order
