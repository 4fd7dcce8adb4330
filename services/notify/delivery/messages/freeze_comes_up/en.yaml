sms: "Case {number} waits for your answer. The portal takes no supplements from {starts}. Answer before that: {link}"
email:
  subject: Answer in case {number} before the portal closes
  body: |
    Hello,

    {utility} waits for your answer to a deficiency letter in case {number} ({type}, {place}). From {starts} to {ends} you cannot send in documents.

    Please answer before that, so that the case is up to date. The deadline is {due}.
  action: Answer the deficiency letter
