sms: "Called off: {title} {when}, {place}. {reason} {link}"
email:
  subject: "Called off: {title}"
  body: |
    Hello,

    {title} has been called off. You need not cancel.

    {when}
    {place}

    {reason}
  action: See the seminar
