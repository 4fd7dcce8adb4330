sms: "Your notice in case {number} is accepted, and the case is closed. {link}"
email:
  subject: "Case {number} is complete"
  body: |
    Hello,

    {utility} has accepted your notice in case {number} ({type}, {place}).

    The work is reported as done, and the attachments count as its documentation. The case is closed. Thank you for your work!

    {duties}

    {reason}

    {completion_letter}
  action: Open the case
