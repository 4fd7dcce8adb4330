sms: "Reminder: {missing} in case {number}. Deliver the rest {due}: {link}"
email:
  subject: 'Documentation is missing in case {number}'
  body: |
    Hello,

    The work in case {number} ({type}, {place}) is reported done, but {missing}.

    Deliver the rest {due}.
  action: Deliver the documentation
