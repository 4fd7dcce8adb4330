sms: Your Entreprenørportalen password was changed on {at}. If this was not you, contact {utility} immediately.
email:
  subject: Your password has been changed
  body: |
    Hello,

    Your Entreprenørportalen password was changed on {at}. You have been logged out on all other devices.

    If this was not you, contact {utility} immediately.
