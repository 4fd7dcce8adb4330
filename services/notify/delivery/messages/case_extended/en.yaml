email:
  subject: "Case {number} will take longer"
  body: |
    Hello,

    {utility} needs more time for case {number} ({type}, {place}).

    You will have an answer by {expected}.

    Reason: {reason}
  action: Open the case
