sms: "Reminder, case {number}: {duty}. Due {day}: {link}"
email:
  subject: 'Reminder: something is to be done in case {number}'
  body: |
    Hello,

    This follows from the approval in case {number} ({type}, {place}):

    {duty}

    It is due on {day}. Answer in the portal when it is done.
  action: Open the case and answer
