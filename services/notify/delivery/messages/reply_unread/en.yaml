email:
  subject: Your reply was not read
  body: |
    Hello,

    This mailbox is not monitored. Send us a message in the portal so that it reaches the right person.
  action: Send a message in the portal
