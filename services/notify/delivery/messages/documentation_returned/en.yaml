sms: "The documentation in case {number} must be corrected. Resubmit it {due}: {link}"
email:
  subject: 'The documentation in case {number} must be corrected'
  body: |
    Hello,

    {utility} has reviewed the documentation in case {number} ({type}, {place}). You need to correct the following:

    {parts}

    Resubmit it {due}.
  action: Correct the documentation
