sms: "Your notice in case {number} is accepted. Deliver the documentation and report completion. {link}"
email:
  subject: "Your notice in case {number} has been accepted"
  body: |
    Hello,

    {utility} has accepted your notice in case {number} ({type}, {place}).

    The work has already been done. Deliver the documentation and report the work as complete, so that we can close the case.

    {reason}
  action: Open the case
