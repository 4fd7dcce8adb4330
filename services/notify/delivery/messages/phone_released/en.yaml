sms: Your mobile number was removed from Entreprenørportalen ({at}) because the phone was reported lost. If this is wrong, contact {utility} immediately.
email:
  subject: Your phone has been removed
  body: |
    Hello,

    On {at}, the phone was removed from your Entreprenørportalen account because it was reported lost. You have been logged out on all devices. When you next log in, we will email you a link to register a new one.

    If you did not report this, contact {utility} immediately.
