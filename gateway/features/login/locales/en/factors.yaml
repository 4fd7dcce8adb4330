refusal:
  FactorExists: This is already set up.
  FactorNotFound: We cannot find this login method.
  LastFactor: This is your only way to confirm a login.
  OnHold: You have just registered a new phone. This must wait 24 hours.
  PasskeyRefused: The passkey could not be used.
  LoginNotAllowed: Your account cannot log in here in this way.
  PasskeyNeedsPassword: This passkey must be used together with your password.
  PasskeyUnknown: The portal does not know this passkey.
  StepUpNeeded: Confirm your identity to continue.
  TooManyPasskeys: You have reached the maximum number of passkeys.
  WrongPassword: Your current password is incorrect.
refusal_detail:
  FactorExists: Remove it first if you want to set it up again.
  LastFactor: Add another method first.
  OnHold: You can do this from {until}.
  PasskeyRefused: Try again or choose another method.
  TooManyPasskeys: You can have up to {most}. Remove one you do not use.
  LoginNotAllowed: If your employer has its own login, use that. Otherwise contact the person who manages your access.
  PasskeyNeedsPassword: Log in with your email and password, and confirm with the passkey. If it then asks for your fingerprint, face or PIN, it works alone next time.
  PasskeyUnknown: It may have been removed. Log in with your email and password, and create a new one under Security.
