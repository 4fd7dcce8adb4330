email:
  subject: 'New time for order {order}: {kind}, {window}'
  body: |
    Hello,

    {firm} has chosen a different time slot. Confirm it or set a new one.

    {kind}
    {place}
    {window}
    Case {number}
  action: Open the order
