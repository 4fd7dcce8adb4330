sms: "Documentation in case {number} must be corrected. See the details before you backfill: {link}"
email:
  subject: Corrections needed in case {number}
  body: |
    Hello,

    {utility} has reviewed documentation that you submitted in case {number} ({type}, {place}). You need to correct the following:

    {parts}

    If the trench is open, do not backfill it yet.
  action: Correct the documentation
