email:
  subject: Confirm your email address
  body: |
    Hello,

    A firm has been registered in Entreprenørportalen with this email address. Use the link below to confirm the address.

    The link works once and is valid until {until}. If you did not ask for this, you can ignore this email.
  action: Confirm your email address
