email:
  subject: You are invited into a case
  body: |
    Hello,

    {firm} wants you on case {number} ({type}, {place}) at {utility}. You see the case once you have accepted.
  action: Answer the invitation
