sms: "The mobile number of your user in Entreprenørportalen was changed on {at}. Was it not you? Contact {utility} at once."
email:
  subject: The mobile number of your user has been changed
  body: |
    Hello,

    A new mobile number was linked to your user in Entreprenørportalen on {at}. Login codes will be sent there from now on, and other places where you were logged in have been logged out.

    Was it not you? Then contact {utility} at once.
