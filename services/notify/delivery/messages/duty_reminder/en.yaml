sms: "Reminder, case {number}: {duty}. Due {day}: {link}"
email:
  subject: "Reminder: a task is due in case {number}"
  body: |
    Hello,

    Case {number} ({type}, {place}) includes this task:

    {duty}

    It is due on {day}. Confirm in the portal when you have done it.
  action: Open the case and reply
