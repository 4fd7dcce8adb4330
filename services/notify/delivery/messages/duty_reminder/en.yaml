sms: "Reminder, case {number}: {duty}. Due {day}: {link}"
email:
  subject: "Reminder: an obligation is due in case {number}"
  body: |
    Hello,

    Case {number} ({type}, {place}) includes this obligation:

    {duty}

    It is due on {day}. Confirm in the portal when you have done it.
  action: Open the case and reply
