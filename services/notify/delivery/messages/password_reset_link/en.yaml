email:
  subject: Reset your password
  body: |
    Hello,

    We received a request to reset your Entreprenørportalen password. Use the link below to set a new one.

    The link works once and is valid until {until}. You will still need a code or a passkey to log in. If you did not ask for this, you can ignore this email.
  action: Set a new password
