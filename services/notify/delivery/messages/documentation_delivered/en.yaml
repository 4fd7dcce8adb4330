email:
  subject: 'Case {number} is reported complete'
  body: |
    Hello,

    {firm} has reported the work done and delivered the documentation in case {number} ({type}, {place}).
  action: Review the documentation
