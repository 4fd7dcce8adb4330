email:
  subject: Case {number} has been withdrawn
  body: |
    Hello,

    {firm} has withdrawn case {number} ({type}, {place}). The case is closed but can still be read in the portal.
  action: Open the case
