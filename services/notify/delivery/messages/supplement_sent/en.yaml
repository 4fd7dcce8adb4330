email:
  subject: News from the firm in case {number}
  body: |
    Hello,

    {firm} has sent in more for case {number} ({type}, {place}).

    {completeness}
  action: Open the case
