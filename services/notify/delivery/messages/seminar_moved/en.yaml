sms: "{title} has got a new time or place: {when}, {place}. {link}"
email:
  subject: "New time or place: {title}"
  body: |
    Hello,

    {title} has got a new time or place. You are still signed up.

    {when}
    {place}

    If it does not suit you, cancel in the portal.
  action: See the programme and your sign-up
