sms: "The mobile number was removed from your user in Entreprenørportalen ({at}) because the phone was reported as lost. Is that wrong? Contact {utility} at once."
email:
  subject: The mobile number of your user has been removed
  body: |
    Hello,

    On {at} the mobile number of your user in Entreprenørportalen was removed because the phone was reported as lost. You have been logged out everywhere. At your next login you get an e-mail that helps you to register a new number.

    Was it not you? Then contact {utility} at once.
