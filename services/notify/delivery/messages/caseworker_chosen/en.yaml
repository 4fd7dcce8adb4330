email:
  subject: Case {number} is yours
  body: |
    Hello,

    {by} has assigned case {number} ({type}, {place}) for {firm} to you.
  action: Open the case
