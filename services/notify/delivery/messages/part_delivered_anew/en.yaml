email:
  subject: Documentation resubmitted in case {number}
  body: |
    Hello,

    {firm} has resubmitted documentation that you had reviewed in case {number} ({type}, {place}).

    The trench may be left open until you have reviewed it again.
  action: Review the documentation
