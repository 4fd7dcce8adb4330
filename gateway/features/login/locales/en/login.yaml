login:
  in: Log in
  out: Log out
  title:
    contractor: Log in to the contractor portal
    operator: Log in to the operator portal
  ended: You have been logged out. Your drafts are saved.
  email: Email
  password: Password
  go_on: Continue
  code_follows: After the password, you confirm with a code or a passkey.
  with_passkey: Log in with a passkey
  no_passkey: No passkey was used. Try again, or log in with your password and create one under My account, Security.
  sms_instead: Don't have your passkey here?
  send_sms: Send a code by SMS
  new: New here?
  new_words: Check whether your firm is registered, or register it.
  help: Help with logging in
  code: Code
  code_title: Enter the code
  code_sent: We have sent a code by SMS to
  code_may_come: Enter the code when it arrives by SMS. If it does not arrive within a minute, start again.
  code_help: Six digits. The code is valid for five minutes.
  method: How do you want to confirm?
  method_of:
    sms: Code by SMS
    totp: Code from an app
    recovery: Recovery code
  no_code: No code yet? It may take a minute.
  resend: Send a new code
  sent_again: A new code has been sent.
  lost_phone: Lost your phone? Use a recovery code, or ask an administrator for help.
  begin_again: Start again
enrol:
  title: Register your mobile number
  lead: You now need a code by SMS as well as your password to log in.
  link: Open the link in the email
  link_words: We have sent you an email with a link. Open it in this browser to continue.
  mobile: Mobile number
  mobile_help: Norwegian mobile number, eight digits.
  send: Send code
  why: Why do we do this?
  why_words: Two-factor login makes it hard for anyone else to log in as you, even if they know your password. The emailed link confirms that you are the one setting it up.
me:
  title: My account
  profile: Profile
  name: Name
  email: Email
  mobile: Mobile
  roles: Roles
  firms: Firms
  acting: You are acting for
  act: Switch firm
  language: Language
  language_words: Applies to the portal and to the messages you receive.
  sessions: Sessions
  sessions_words: These are the places where you are logged in. End any session you do not recognise.
  unknown_device: Unknown device
  this: This session
  end: End
  opened: Logged in {when}
  seen: Last used {when}
