email:
  subject: You are covering for a colleague
  body: |
    Hello,

    You are covering for {absent}, who is away up to and including {day}.

    Proposed decisions awaiting approval: {count}
  action: See the proposals
