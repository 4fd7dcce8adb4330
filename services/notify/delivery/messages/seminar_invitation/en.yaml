email:
  subject: "Invitation: {title}"
  stop: Do not invite us to more seminars
  body: |
    Hello,

    We invite you to {title}.

    {note}

    {items}
    {place}

    Sign up in the portal. The last day to sign up is {day}.
  action: See the programme and sign up
