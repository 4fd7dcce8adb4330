sms: The phone for your operator portal account was reported lost ({at}). If this is wrong, contact {utility} at once.
email:
  subject: Your phone has been reported lost
  body: |
    Hello,

    On {at}, the phone linked to your operator portal account was reported lost. Once a second administrator confirms this, the phone will no longer be valid, and you will need to register a new one when you next log in.

    If you did not report this, contact {utility} immediately.
