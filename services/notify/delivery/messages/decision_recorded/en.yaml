sms: "Case {number} has been decided: {outcome}. Read the decision: {link} Regards, {utility}"
email:
  subject: 'Decision in case {number}: {outcome}'
  body: |
    Hello,

    {utility} has decided case {number} ({type}, {place}).

    Outcome: {outcome}

    The decision letter is in the case documents. {appeal}
  action: Read the decision
