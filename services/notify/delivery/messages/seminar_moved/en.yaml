sms: "{title} has a new time or venue: {when}, {place}. {link}"
email:
  subject: "New time or venue: {title}"
  body: |
    Hello,

    {title} has a new time or venue. You are still signed up.

    {when}
    {place}

    If you can no longer attend, cancel in the portal.
  action: See the programme and your sign-up
