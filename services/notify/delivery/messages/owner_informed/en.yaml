sms: "{utility}: Important message about your property: {link}"
email:
  subject: "Important message in case {number}"
  body: |
    Hello,

    {utility} has a message for you as the owner. It may have a deadline, such as for an appeal. The link works until {day}. Do not forward it.
  action: Read the message
