sms: "The phone of your user in the operator portal was reported as lost ({at}). Is that wrong? Contact {utility} at once."
email:
  subject: Somebody has reported your phone as lost
  body: |
    Hello,

    On {at} the phone of your user in the operator portal was reported as lost. When one more administrator confirms it, the number no longer counts, and you register a new one at your next login.

    Was it not you? Then contact {utility} at once.
