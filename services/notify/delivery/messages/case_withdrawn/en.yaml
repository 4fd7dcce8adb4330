email:
  subject: Case {number} has been withdrawn
  body: |
    Hello,

    {firm} has withdrawn case {number} ({type}, {place}). The case is closed, but you can still view it in the portal.
  action: Open the case
