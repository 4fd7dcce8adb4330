email:
  subject: New message from the firm in case {number}
  body: |
    Hello,

    {firm} has sent you a message about case {number} ({type}, {place}).
  action: Read the message
