email:
  subject: Update in case {number}
  body: |
    Hello,

    {firm} has submitted more information for case {number} ({type}, {place}).

    {completeness}
  action: Open the case
