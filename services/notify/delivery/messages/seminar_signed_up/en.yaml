email:
  subject: "Signed up: {title}"
  body: |
    Hello,

    You are signed up for {title}. Number of people: {count}.

    {when}
    {place}

    If the number of people changes, you can update your sign-up.
  action: See the programme and your sign-up
