security:
  title: Security
  lead: How you log in, where you are logged in, and what has happened to your user.
  go: Open Security
  ways: How you confirm a login
  at_employer: You log in with your employer's login. Password, mobile and passkey are managed there.
  ways_words: Set up more than one way, so that you are not stuck if you lose your phone.
  none: Not set up
  held: Your mobile number is new
  held_words: For your security you cannot change how you log in before {until}.
  everywhere: Sign out everywhere
  everywhere_words: Ends every session in both portals, this one too.
  events: Events
  events_words: What has happened to your user. If you do not recognise something, change your password and sign out everywhere.
  all_events: Show all events
  no_events: No events yet.
  done:
    app: The app is set up. You can use its codes to log in.
    app_fjernet: The app is removed.
    passnokkel: The passkey is added.
    passnokkel_fjernet: The passkey is removed.
    mobil: The mobile number is changed. Codes go there from now on.
    passord: The password is changed.
    okt: The session is ended.
  sms:
    name: Code by SMS
    change: Change mobile number
    lead: We send a code to the new number. The old number and your e-mail are told, and other sessions end.
    now: Your number now is
    new: New mobile number
    confirm: Change number
  app:
    name: Code from an app
    add: Set up an app
    since: Set up {day}
    remove: Remove the app
    lead: An app for one-time codes, in your password manager for example, works without coverage too.
    scan: Scan the code with the app
    qr: QR code that sets up the app
    open: Open in an app on this device
    by_hand: Cannot scan? Type the key
    first: Type the code the app shows
    first_help: Six digits. The app is set up once the code is right.
    confirm: Confirm
  passkeys:
    name: Passkeys
    count:
      one: One passkey
      other: "{count} passkeys"
    manage: See passkeys
    lead: A passkey lives on your phone, your computer or a security key. Nobody can trick it out of you.
    yours: Your passkeys
    added: Added {day}
    new_name: New name of {name}
    rename: Rename
    remove: Remove {name}
    add: Add a passkey
    label: Name
    label_help: So that you recognise it, for example “My phone”.
    make: Make a passkey
    needs_script: The browser must be able to run scripts to make and use passkeys.
    not_now: The passkey could not be used. Try once more, or choose another way.
    use: Use a passkey
    use_words: Confirm with fingerprint, face, PIN or security key.
    go: Use a passkey
  codes:
    name: Recovery codes
    left:
      one: One code left
      other: "{count} codes left"
    no_codes: You have no codes.
    make: Make new codes
    lead: Ten codes on paper, for the day the phone is gone. Each works once, together with the password.
    ready: Have a printer or a safe place to store them ready.
    void: New codes make the old ones useless.
    once: The codes are shown only now
    once_words: Print them or store them in a safe place before you leave the page.
    these: Your codes
    download: Download
    print: You can also print the page.
    kept: I have kept the codes
  password:
    name: Password
    kept: Set
    change: Change password
    lead: Other sessions end, and you are told by e-mail and SMS.
    now: Present password
    new: New password
    rules: At least ten characters. Not your name, your e-mail address or a common password.
  go_on:
    title: Confirmed
    lead: Now we do what you asked for.
    go: Continue
  step_up:
    title: Confirm that it is you
    lead: This concerns your security, so we ask once more.
    sms: We can send a code by SMS to
    none: You log in with your employer's login. Log out and in again to go on.
    go: Confirm
    back: Back to Security
  forgotten:
    title: Forgotten your password?
    lead: Type your e-mail address, and we send a link.
    send: Send link
    asked: Check your e-mail
    asked_words: If the address belongs to a user here, we have sent a link. It works for 30 minutes. We send one a minute at most.
    back: To the login
    then: Then you log in with the new password and confirm as before.
    set: Save the password
    again: Ask for a new link
    done: The password is saved. Log in with it.
  method:
    sms: Code by SMS
    totp: Code from an app
    passkey: Passkey
    recovery: Recovery code
    provider: Employer's login
  tag:
    logged_in: Logged in
    logged_out: Logged out
    session_ended: Session ended
    login_refused: Failed login
    stepped_up: Confirmed again
    device_seen: New device
    mobile_changed: Mobile number changed
    totp_added: App added
    totp_removed: App removed
    passkey_added: Passkey added
    passkey_removed: Passkey removed
    recovery_codes_made: New recovery codes made
    recovery_code_used: Recovery code used
    password_changed: Password changed
    password_reset: Password set again with a link
    reset_link_sent: Link to a new password sent
