sms: "You have got seats at {title} {when}, {place}. Number of people: {count}. {link}"
email:
  subject: "You have got seats: {title}"
  body: |
    Hello,

    There is now room for you at {title}. Number of people: {count}.

    {when}
    {place}

    If you cannot come after all, please cancel as soon as you can, so that others get the seats.
  action: See the programme and your sign-up
