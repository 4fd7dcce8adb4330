email:
  subject: "Case {number} has been closed"
  body: |
    Hello,

    {utility} has closed case {number} ({type}, {place}). {reason}

    The case can still be read in the portal.
  action: Open the case
