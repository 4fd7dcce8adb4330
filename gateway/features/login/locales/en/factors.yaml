refusal:
  FactorExists: This is already set up.
  FactorNotFound: We cannot find this login method.
  LastFactor: This is your only way to confirm a login.
  OnHold: Your mobile number is new, so you must wait 24 hours to do this.
  PasskeyRefused: The passkey could not be used.
  StepUpNeeded: Confirm your identity to continue.
  TooManyPasskeys: You have reached the maximum number of passkeys.
  WrongPassword: Your current password is incorrect.
refusal_detail:
  FactorExists: Remove it first if you want to set it up again.
  LastFactor: Add another method first.
  OnHold: You can do this from {until}.
  PasskeyRefused: Try again or choose another method.
  TooManyPasskeys: You can have up to {most}. Remove one you do not use.
