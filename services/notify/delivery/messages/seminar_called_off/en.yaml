sms: "Cancelled: {title} {when}, {place}. {reason} {link}"
email:
  subject: "Cancelled: {title}"
  body: |
    Hello,

    {title} has been cancelled. You do not need to cancel your sign-up.

    {when}
    {place}

    {reason}
  action: See the seminar
