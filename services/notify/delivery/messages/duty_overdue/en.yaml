sms: "The deadline has passed in case {number}: {duty}. Do it now and confirm here: {link}"
email:
  subject: 'The deadline has passed in case {number}'
  body: |
    Hello,

    Case {number} ({type}, {place}) includes this task:

    {duty}

    It was due on {day}. Complete it as soon as you can and confirm in the portal. If you have already done it, you only need to confirm.
  action: Open the case and reply
