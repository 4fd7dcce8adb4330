email:
  subject: Your reply was not read
  body: |
    Hello,

    Nobody reads what is sent to this address. Write to us in the portal, and it reaches whoever can answer.
  action: Write in the portal
