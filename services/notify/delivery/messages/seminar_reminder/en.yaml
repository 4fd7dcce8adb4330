sms: "Remember {title} {when}, {place}. Cancel here if you cannot come: {link}"
email:
  subject: "Reminder: {title}"
  body: |
    Hello,

    We look forward to seeing you at {title}.

    {when}
    {place}

    If you can no longer attend, cancel in the portal so that others can have the seats.
  action: See the programme and your sign-up
