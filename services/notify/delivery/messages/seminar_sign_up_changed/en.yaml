email:
  subject: "Your sign-up has changed: {title}"
  body: |
    Hello,

    Your sign-up for {title} has changed. Number of people now: {count}.

    {when}
    {place}
  action: See your sign-up
