sms: "The time to reply in case {number} is over. Without a reply {closes} {utility} may close it: {link}"
email:
  subject: "Notice: case {number} may be closed"
  body: |
    Hello,

    The time to reply to the deficiency letter in case {number} ({type}, {place}) was {due}, and we have not had a reply to everything.

    Reply {closes}. After that {utility} may close the case without deciding it. You will then have to send a new application.
  action: Answer the deficiency letter
