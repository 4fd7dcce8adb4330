email:
  subject: Only part of your reply was added to the case
  body: |
    Hello,

    Your email reply has been added to the case as a message. The following was left out and is only in the original email, which is attached to the message:

    {left_out}

    A message can have up to 4,000 characters and 19 attachments. Empty files are not accepted. Send the rest through the portal.

    If you did not send this reply, tell us immediately.
  action: See the case
