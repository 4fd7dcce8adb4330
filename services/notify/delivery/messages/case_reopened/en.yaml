email:
  subject: "Case {number} has been opened again"
  body: |
    Hello,

    {utility} has opened case {number} ({type}, {place}) again. {now}

    Reason: {reason}
  action: Open the case
