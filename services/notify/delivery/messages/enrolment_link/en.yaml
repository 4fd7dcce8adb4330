email:
  subject: Register your mobile number
  body: |
    Hello,

    You have just logged in to Entreprenørportalen with your password. To continue, use the link below to register the mobile number that will receive your login codes.

    The link works once and is valid until {until}. If you did not log in, someone else knows your password. Do not use the link, and change your password immediately.
  action: Register your mobile number
