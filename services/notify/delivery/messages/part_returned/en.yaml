sms: "Something you delivered in case {number} must be corrected. Read what before you fill in the trench: {link}"
email:
  subject: 'Something must be corrected in case {number}'
  body: |
    Hello,

    {utility} has looked at something you delivered in case {number} ({type}, {place}). This must be corrected:

    {parts}

    If the trench is open, wait before you fill it in.
  action: Correct the documentation
