email:
  subject: New password
  body: |
    Hello,

    Someone, hopefully you, has asked for a new password to Entreprenørportalen. Set it with the link below.

    The link works once and is valid until {until}. You still have to confirm the login with a code or a passkey. If you did not ask for it, you can disregard this e-mail.
  action: Set a new password
