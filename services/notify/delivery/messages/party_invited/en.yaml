email:
  subject: You have been invited to join a case
  body: |
    Hello,

    {firm} has invited you to join case {number} ({type}, {place}) with {utility}. You can see the case once you have accepted.
  action: Reply to the invitation
