sms: Your mobile number in Entreprenørportalen was changed on {at}. If this was not you, contact {utility} immediately.
email:
  subject: Your mobile number has been changed
  body: |
    Hello,

    A new mobile number was linked to your Entreprenørportalen account on {at}. Login codes will now be sent to that number, and you have been logged out on all other devices.

    If this was not you, contact {utility} immediately.
