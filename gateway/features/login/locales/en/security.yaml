security:
  title: Security
  lead: How you log in, where you are logged in, and activity on your account.
  go: Go to Security
  ways: Two-factor methods
  at_employer: You log in through your employer. Manage your password, mobile number and passkey there.
  ways_words: Set up more than one method so that you can still log in if you lose your phone.
  none: Not set up
  held: Your mobile number is new
  held_words: For your security, you cannot change your login methods, give others access or create API keys until {until}.
  everywhere: Log out everywhere
  everywhere_words: Ends all your sessions in both portals, including this one.
  events: Events
  events_words: Activity on your account. If you do not recognise something, change your password and log out everywhere.
  all_events: Show all events
  no_events: No events yet.
  done:
    app: The app is set up. You can use its codes to log in.
    app_fjernet: App removed.
    passnokkel: Passkey added.
    passnokkel_fjernet: Passkey removed.
    mobil: Mobile number changed. Codes will now be sent to the new number.
    passord: Password changed.
    okt: Session ended.
    ansattporten: You can now log in with Ansattporten.
    ansattporten_fjernet: The link to Ansattporten has been removed.
  sms:
    name: Code by SMS
    change: Change mobile number
    lead: We will send a code to the new number and a notification to your old number and email address. Your other sessions will end.
    now: Your current number is
    new: New mobile number
    confirm: Change number
  app:
    name: Code from an app
    add: Set up an app
    since: Set up {day}
    remove: Remove app
    lead: An authenticator app, such as the one in your password manager, works even without a signal.
    move: Move to a new phone
    scan: Scan the code with the app
    qr: QR code for setting up the app
    open: Open in an app on this device
    by_hand: Cannot scan the code? Enter the key
    first: Enter the code shown in the app
    first_help: Six digits. Entering the correct code completes the setup.
    confirm: Confirm
  passkeys:
    name: Passkeys
    count:
      one: One passkey
      other: "{count} passkeys"
    manage: Manage passkeys
    lead: With a passkey you log in with your fingerprint, face or PIN, without a password or code. Nobody can trick you into giving it away.
    needs_password: Used together with your password. Once it has asked for your fingerprint, face or PIN at such a login, it works alone.
    yours: Your passkeys
    added: Added {day}
    new_name: New name for {name}
    rename: Rename
    remove: Remove {name}
    add: Add a passkey
    label: Name
    label_help: A name you will recognise, for example “My phone”.
    make: Create passkey
    needs_script: Turn on JavaScript in your browser to create and use passkeys.
    not_now: The passkey could not be used. Try again or choose another method.
    use: Use a passkey
    use_words: Confirm with your fingerprint, face, PIN or security key.
    go: Use a passkey
  codes:
    name: Recovery codes
    left:
      one: One code left
      other: "{count} codes left"
    no_codes: You have no codes.
    make: Generate new codes
    lead: Ten codes to keep on paper in case you lose your phone. Each can be used once, together with your password.
    ready: Be ready to print them or store them somewhere safe.
    void: Your old codes will stop working.
    once: These codes will not be shown again
    once_words: Print them or store them in a safe place before you leave the page.
    these: Your codes
    download: Download
    print: You can also print the page.
    kept: I have saved the codes
  password:
    name: Password
    kept: Set
    change: Change password
    lead: Your other sessions will end, and you will be notified. Passkeys must be used once with the new password, and any link to Ansattporten is removed.
    now: Current password
    new: New password
    rules: At least 10 characters. Do not use your name, your email address or a common password.
  go_on:
    title: Confirmed
    lead: We will now complete your request.
    go: Continue
  step_up:
    title: Confirm your identity
    lead: For your security, we need to check that it is you.
    sms: We can send a code by SMS to
    none: You log in through your employer. Log out and back in to continue.
    go: Confirm
    back: Back to Security
  forgotten:
    title: Forgotten your password?
    lead: Enter your email address and we will send you a link.
    send: Send link
    asked: Check your email
    asked_words: If there is an account with this address, we have sent a link. It is valid for 30 minutes. We send no more than one link a minute.
    back: Back to login
    then: Then log in with your new password and confirm as usual.
    set: Save password
    again: Request a new link
    done: Your password has been saved. You can now log in with it.
  method:
    sms: Code by SMS
    totp: Code from an app
    passkey: Passkey
    recovery: Recovery code
    provider: Employer's login
    passwordless: Passkey without a password
    ansattporten: Ansattporten
  tag:
    logged_in: Logged in
    logged_out: Logged out
    session_ended: Session ended
    login_refused: Failed login
    stepped_up: Identity reconfirmed
    device_seen: New device
    mobile_changed: Mobile number changed
    totp_added: App added
    totp_removed: App removed
    passkey_added: Passkey added
    passkey_removed: Passkey removed
    ansattporten_linked: Linked to Ansattporten
    ansattporten_unlinked: Link to Ansattporten removed
    recovery_codes_made: New recovery codes generated
    recovery_code_used: Recovery code used
    password_changed: Password changed
    password_reset: Password reset using a link
    reset_link_sent: Password reset link sent
