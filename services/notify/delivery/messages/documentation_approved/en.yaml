email:
  subject: Case {number} is complete
  body: |
    Hello,

    The documentation in case {number} ({type}, {place}) is approved, and the case is closed. Thank you for your work!

    {reason}

    {completion_letter}
  action: Open the case
