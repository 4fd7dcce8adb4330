email:
  subject: Case {number} is awaiting approval
  body: |
    Hello,

    {by} has proposed a decision in case {number} ({type}, {place}) for {firm}: {outcome}.

    You can make the decision or send the proposal back.
  action: See the proposal
