email:
  subject: The firm has a new e-mail address
  body: |
    Hello,

    {firm} has replaced an e-mail address with {address} at {utility}. This also happens if the address belonged to a user who has left or been locked.

    If that is wrong, your user administrator must correct the address, or you must contact us.
  action: See the firm's details
