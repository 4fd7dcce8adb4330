email:
  subject: Your answer is on the case, but not all of it
  body: |
    Hello,

    The answer you sent by e-mail is now a message on the case. The following is not in the message, only in the original e-mail attached to it:

    {left_out}

    A message holds 4,000 characters and 19 attachments, and empty files are not accepted. Send the rest in the portal.

    If you did not write it, tell us at once.
  action: See the case
