email:
  subject: You no longer handle case {number}
  body: |
    Hello,

    {what}

    This is about case {number} ({type}, {place}) for {firm}.
  action: See the case
