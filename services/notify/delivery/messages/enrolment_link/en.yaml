email:
  subject: Register your phone
  body: |
    Hello,

    You have just logged in to Entreprenørportalen with your password. To continue, use the link below to register the phone that will give you your login codes.

    The link works once and is valid until {until}. If you did not log in, someone else knows your password. Do not use the link, and change your password immediately.
  action: Register your phone
