email:
  subject: 'The water is still off: {kind} is cancelled'
  body: |
    Hello,

    {firm} has cancelled {order}. The water is still off, and nobody else is to turn it on. Agree with the firm who does.

    {kind}
    {place}
    {window}
    Case {number}

    {reason}
  action: Open the order
