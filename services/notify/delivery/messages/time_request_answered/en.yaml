sms: "Your request for more time in case {number} {settled}. {deadline} {link}"
email:
  subject: "Your request for more time in case {number}"
  body: |
    Hello,

    Your request for more time in case {number} ({type}, {place}) {settled}. {deadline}

    {reason}
  action: Open the case
