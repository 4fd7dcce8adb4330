email:
  subject: "Remember to sign up: {title}"
  stop: Unsubscribe from seminar invitations
  body: |
    Hello,

    There are still seats available at {title}. Sign up by {day}.

    {items}
    {place}

    If you are not coming, you do not need to do anything.
  action: See the programme and sign up
