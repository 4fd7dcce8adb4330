email:
  subject: You are invited to the operator portal
  body: |
    Hello,

    {inviter} has invited you to join the operator portal at {place}. Open the link below to accept.

    The link is personal, works once and is valid until {until}. If you were not expecting this email, you can ignore it.
  action: See the invitation
