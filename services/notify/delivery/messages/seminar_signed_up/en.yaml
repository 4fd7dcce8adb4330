email:
  subject: "Signed up: {title}"
  body: |
    Hello,

    You are signed up for {title}. Number of people: {count}.

    {when}
    {place}

    If the number changes, you can change it yourselves.
  action: See the programme and your sign-up
