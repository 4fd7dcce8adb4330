email:
  subject: Case {number} has been assigned to you
  body: |
    Hello,

    {by} has assigned case {number} ({type}, {place}) for {firm} to you.
  action: Open the case
