email:
  subject: 'Cancelled: {kind}, {window}'
  body: |
    Hello,

    Order {order} from {firm} has been cancelled. You do not need to attend.

    {kind}
    {place}
    {window}
    Case {number}

    {reason}
  action: Open the order
