email:
  subject: Your reply has been added to the case
  body: |
    Hello,

    Your email reply has been added to the case as a message. Any attachments will be checked first.

    If you did not send this reply, tell us immediately.
  action: See the case
