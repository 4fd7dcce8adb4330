email:
  subject: Your answer is on the case
  body: |
    Hello,

    The answer you sent by e-mail is now a message on the case. Attachments are checked first.

    If you did not write it, tell us at once.
  action: See the case
