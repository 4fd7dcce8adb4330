email:
  subject: You are invited to Entreprenørportalen
  body: |
    Hello,

    {inviter} invites you to become a user for {place} in Entreprenørportalen. Open the link below to accept.

    The link is for you alone, works once and is valid until {until}. If you do not know {place}, you can ignore this e-mail.
  action: See the invitation
