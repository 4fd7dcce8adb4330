sms: "The deadline has passed in case {number}, and {missing}. Deliver now: {link}"
email:
  subject: 'The deadline has passed in case {number}'
  body: |
    Hello,

    The work in case {number} ({type}, {place}) is reported done, but {missing}.

    It was due on {day}. Deliver as soon as you can.
  action: Deliver the documentation
