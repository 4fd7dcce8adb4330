email:
  subject: The firm has a new e-mail address
  body: |
    Hello,

    {firm} has replaced this e-mail address with {address} at {utility}.

    If that is wrong, your user administrator must correct the address, or you must contact us.
  action: See the firm's details
