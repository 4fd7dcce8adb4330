email:
  subject: You are invited to the operator portal
  body: |
    Hello,

    {inviter} invites you to work in the operator portal at {place}. Open the link below to accept.

    The link is for you alone, works once and is valid until {until}. If this is unknown to you, you can ignore this e-mail.
  action: See the invitation
