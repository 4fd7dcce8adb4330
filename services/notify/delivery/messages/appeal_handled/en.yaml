email:
  subject: "The appeal in case {number}"
  body: |
    Hello,

    The appeal in case {number} ({type}, {place}): {step}

    {reason}
  action: Open the case
