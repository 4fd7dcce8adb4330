email:
  subject: "The work in case {number} has not been reported as completed"
  body: |
    Hello,

    {firm} has not reported the work in case {number} ({type}, {place}) as completed by the deadline.

    Contact them, or close the case if the work will not be done.
  action: Open the case
