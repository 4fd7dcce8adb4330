sms: "Remember {title} {when}, {place}. Cancel here if you cannot come: {link}"
email:
  subject: "Soon: {title}"
  body: |
    Hello,

    We look forward to seeing you at {title}.

    {when}
    {place}

    If you cannot come after all, cancel in the portal, so that others get the seats.
  action: See the programme and your sign-up
