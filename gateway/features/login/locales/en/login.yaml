login:
  in: Log in
  out: Log out
  title:
    contractor: Log in to the contractor portal
    operator: Log in to the operator portal
  ended: You are logged out. What you wrote in drafts is saved.
  email: E-mail
  password: Password
  go_on: Continue
  code_follows: Then we send a code by SMS.
  new: New here?
  new_words: Check whether the firm is registered, or register it.
  help: Help with logging in
  code: Code
  code_title: Enter the code
  code_sent: We have sent a code by SMS to
  code_may_come: Enter the code when it arrives by text message. If none comes within a minute, begin again.
  code_help: Six digits. The code is valid for five minutes.
  method: How do you want to confirm?
  method_of:
    sms: Code by SMS
    totp: Code from an app
    recovery: Recovery code
  no_code: No code yet? It may take a minute.
  resend: Send a new code
  sent_again: A new code has been sent.
  begin_again: Begin again
enrol:
  title: Register your mobile number
  lead: Logging in now takes a code by SMS in addition to the password.
  link: Open the link in the e-mail
  link_words: We have just sent you an e-mail with a link. Open it in this browser to continue.
  mobile: Mobile number
  mobile_help: Norwegian mobile number, eight digits.
  send: Send code
  why: Why do we do this?
  why_words: Two steps make it hard for others to log in as you, even if they know the password. The e-mailed link shows that it is you who register the number.
me:
  title: My page
  profile: Profile
  name: Name
  email: E-mail
  mobile: Mobile
  roles: Roles
  firms: Firms
  acting: You act on behalf of
  act: Change firm
  language: Language
  language_words: Applies to the portal, SMS, e-mail and letters to you.
  sessions: Sessions
  sessions_words: This is where you are logged in. End a session you do not recognise.
  unknown_device: Unknown device
  this: This session
  end: End
  opened: Logged in {when}
  seen: Last used {when}
