email:
  subject: Register your mobile number
  body: |
    Hello,

    You have just logged in to Entreprenørportalen with your password. Before you are let in you must register the mobile number that will receive your login codes. Do so with the link below.

    The link works once and is valid until {until}. If it was not you who logged in, someone else knows your password: do not use the link, and change your password at once.
  action: Register the mobile number
