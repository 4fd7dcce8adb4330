sms: "The password of your user in Entreprenørportalen was changed on {at}. Was it not you? Contact {utility} at once."
email:
  subject: Your password has been changed
  body: |
    Hello,

    The password of your user in Entreprenørportalen was changed on {at}. Other places where you were logged in have been logged out.

    Was it not you? Then contact {utility} at once.
