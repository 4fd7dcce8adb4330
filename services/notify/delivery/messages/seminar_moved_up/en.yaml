sms: "You now have seats at {title} {when}, {place}. Number of people: {count}. {link}"
email:
  subject: "Your seats are confirmed: {title}"
  body: |
    Hello,

    You now have seats at {title}. Number of people: {count}.

    {when}
    {place}

    If you can no longer attend, please cancel as soon as you can so that others can have the seats.
  action: See the programme and your sign-up
