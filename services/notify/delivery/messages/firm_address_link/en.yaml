email:
  subject: Confirm the e-mail address of the firm
  body: |
    Hello,

    {firm} has given this address in the contractor portal of {utility}. Confirm it with the link below and we will use it. Until then we write to the old one.

    The link works once and is valid until {until}. If you do not know of this, you can ignore this e-mail.
  action: Confirm the address
