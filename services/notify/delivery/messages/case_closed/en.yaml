email:
  subject: "Case {number} has been closed"
  body: |
    Hello,

    {utility} has closed case {number} ({type}, {place}). {reason}

    You can still view the case in the portal.

    {completion_letter}
  action: Open the case
