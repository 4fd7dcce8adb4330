email:
  subject: Reply to your invitation to case {number}
  body: |
    Hello,

    {firm} {answer} case {number} ({type}, {place}).
  action: Open the case
