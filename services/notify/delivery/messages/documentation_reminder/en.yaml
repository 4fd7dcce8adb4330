sms: "Reminder: {missing} in case {number}. Submit the rest {due}: {link}"
email:
  subject: 'Documentation is missing in case {number}'
  body: |
    Hello,

    The work in case {number} ({type}, {place}) has been reported as complete, but {missing}.

    Submit the rest {due}.
  action: Submit the documentation
