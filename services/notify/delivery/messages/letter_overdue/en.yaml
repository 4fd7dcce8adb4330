sms: "Your reply in case {number} is overdue. Reply {closes} or {utility} may close the case: {link}"
email:
  subject: "Warning: case {number} may be closed"
  body: |
    Hello,

    Your reply to the deficiency letter in case {number} ({type}, {place}) was due {due}, and we have not received a full reply.

    Reply {closes}. After that, {utility} may close the case without a decision. You would then have to submit a new application.
  action: Answer the deficiency letter
