email:
  subject: 'New time for order {order}: {kind}, {window}'
  body: |
    Hello,

    {firm} has chosen another time. Confirm it, or give a new one.

    {kind}
    {place}
    {window}
    Case {number}
  action: Open the order
