email:
  subject: Update from the applicant in case {number}
  body: |
    Hello,

    {firm} has submitted more information for case {number} ({type}, {place}).

    {completeness}
  action: Open the case
