email:
  subject: Confirm your e-mail address
  body: |
    Hello,

    Someone, probably you, has registered a firm in Entreprenørportalen with this e-mail address. Confirm the address with the link below.

    The link works once and is valid until {until}. If you did not ask for this, you can ignore this e-mail.
  action: Confirm the e-mail address
