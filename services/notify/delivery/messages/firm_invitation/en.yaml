email:
  subject: You are invited to Entreprenørportalen
  body: |
    Hello,

    {inviter} has invited you to join {place} in Entreprenørportalen. Open the link below to accept.

    The link is personal, works once and is valid until {until}. If you do not know {place}, you can ignore this email.
  action: See the invitation
