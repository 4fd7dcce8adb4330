email:
  subject: Case {number} is no longer assigned to you
  body: |
    Hello,

    {what}

    This is about case {number} ({type}, {place}) for {firm}.
  action: See the case
