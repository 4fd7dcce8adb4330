sms: "{utility} has written to you in case {number}. Read and reply: {link}"
email:
  subject: New message in case {number}
  body: |
    Hello,

    {utility} has written to you in case {number} ({type}, {place}). Read the message and reply in the portal.
  action: Read the message
