sms: "The documentation in case {number} must be corrected. Deliver it again {due}: {link}"
email:
  subject: 'The documentation in case {number} must be corrected'
  body: |
    Hello,

    {utility} has reviewed the documentation in case {number} ({type}, {place}). This must be corrected:

    {parts}

    Deliver it again {due}.
  action: Correct the documentation
