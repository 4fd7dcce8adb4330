email:
  subject: "Invitation: {title}"
  stop: Unsubscribe from seminar invitations
  body: |
    Hello,

    You are invited to {title}.

    {note}

    {items}
    {place}

    Sign up in the portal by {day}.
  action: See the programme and sign up
