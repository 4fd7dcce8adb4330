email:
  subject: 'New order {order}: {kind}, {window}'
  body: |
    Hello,

    {firm} has placed an order.

    {kind}
    {place}
    {window}
    Case {number}
  action: Open the order
