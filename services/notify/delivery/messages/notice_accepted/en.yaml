sms: Your notice in case {number} is accepted. Read the case before you start. {link}
email:
  subject: Your notice in case {number} has been accepted
  body: |
    Hello,

    {utility} has accepted your notice in case {number} ({type}, {place}).

    If you need us to work on the public network, arrange it with us before you start. Report on the case page when the work is complete.

    {reason}
  action: Open the case
