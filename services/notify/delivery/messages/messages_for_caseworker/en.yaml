email:
  subject: The firm has written in case {number}
  body: |
    Hello,

    {firm} has written to you in case {number} ({type}, {place}).
  action: Read the message
