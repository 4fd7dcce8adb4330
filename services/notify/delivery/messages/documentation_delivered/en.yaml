email:
  subject: Work reported complete in case {number}
  body: |
    Hello,

    {firm} has reported the work as complete and submitted the documentation for case {number} ({type}, {place}).
  action: Review the documentation
