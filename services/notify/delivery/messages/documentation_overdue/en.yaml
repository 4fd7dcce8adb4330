sms: "The deadline has passed in case {number}, and {missing}. Submit now: {link}"
email:
  subject: 'The deadline has passed in case {number}'
  body: |
    Hello,

    The work in case {number} ({type}, {place}) has been reported as complete, but {missing}.

    The deadline was {day}. Submit the documentation as soon as you can.
  action: Submit the documentation
