email:
  subject: 'The water is still off: {kind} is cancelled'
  body: |
    Hello,

    {firm} has cancelled {order}. The water is still off, and no one else is due to turn it back on. Agree with the firm who will do it.

    {kind}
    {place}
    {window}
    Case {number}

    {reason}
  action: Open the order
