email:
  subject: Case {number} has been reopened
  body: |
    Hello,

    {utility} has reopened case {number} ({type}, {place}). {now}

    Reason: {reason}
  action: Open the case
