sms: "We need your reply in case {number}. The portal is closed to supplements from {starts}. Reply first: {link}"
email:
  subject: Reply in case {number} before the portal closes
  body: |
    Hello,

    {utility} is waiting for your reply to a deficiency letter in case {number} ({type}, {place}). You will not be able to submit documents from {starts} to {ends}.

    Please reply before then to keep the case up to date. The deadline is {due}.
  action: Answer the deficiency letter
