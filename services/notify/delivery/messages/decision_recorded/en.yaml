sms: "Case {number} has been decided: {outcome}. Read the decision: {link} Regards, {utility}"
email:
  subject: 'Decision in case {number}: {outcome}'
  body: |
    Hello,

    {utility} has decided case {number} ({type}, {place}).

    Result: {outcome}

    The decision letter is among the documents of the case. {appeal}
  action: Read the decision
