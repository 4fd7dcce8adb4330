email:
  subject: 'Cancelled: {kind}, {window}'
  body: |
    Hello,

    You need not come. Order {order} from {firm} is cancelled.

    {kind}
    {place}
    {window}
    Case {number}

    {reason}
  action: Open the order
