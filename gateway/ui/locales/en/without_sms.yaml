field:
  no_sms: This portal does not send SMS.
without_sms:
  front:
    step:
      answer: If something is missing, you get an email and reply in the case.
  login:
    code_may_come: Enter the code from your authenticator app.
    code_help: Six digits.
  register:
    lead: Fill in the form and verify your email address. {utility} then reviews the application.
    then_words: You verify your email address, and {utility} replies by email. At your first login, you set up an authenticator app.
    prove: Verify your email address
    done: Your email address is verified
    waiting: "{utility} now has your application, and will reply by email."
  security:
    held: Your authenticator app is new
  subscription:
    lead: Get an email when the water at your address is shut off or must be boiled. It is free.
    recipient: Email
  notice_desk:
    asked: "They have been sent an email. Call them if it is urgent:"
