sms: "Reminder: {utility} is waiting for your reply in case {number}. Reply {due}: {link}"
email:
  subject: "Reminder: reply in case {number}"
  body: |
    Hello,

    {utility} is waiting for your reply to the deficiency letter in case {number} ({type}, {place}).

    Reply in the portal {due}.
  action: Answer the deficiency letter
