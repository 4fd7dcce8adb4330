sms: "The deadline has passed in case {number}: {duty}. Do it now, and answer here: {link}"
email:
  subject: 'The deadline has passed in case {number}'
  body: |
    Hello,

    This follows from the approval in case {number} ({type}, {place}):

    {duty}

    It was due on {day}. Do it as soon as you can, and answer in the portal when it is done. If it is done already, an answer is enough.
  action: Open the case and answer
