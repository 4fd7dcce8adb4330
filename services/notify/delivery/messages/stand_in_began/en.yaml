email:
  subject: "You stand in for a colleague"
  body: |
    Hello,

    {absent} is away until {day}, and you stand in.

    Proposed decisions that wait for an approver now: {count}
  action: See the proposals
