email:
  subject: Confirm your firm's email address
  body: |
    Hello,

    {firm} has added this address in the contractor portal for {utility}. Use the link below to confirm it. Until then, we will use the old address.

    The link works once and is valid until {until}. If you were not expecting this email, you can ignore it.
  action: Confirm the address
