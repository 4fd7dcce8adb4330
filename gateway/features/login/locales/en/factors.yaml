refusal:
  FactorExists: This is set up already.
  FactorNotFound: We cannot find this way to log in.
  LastFactor: This is the only way you can confirm a login.
  OnHold: Your mobile number is new. This has to wait a day.
  PasskeyRefused: The passkey could not be used.
  StepUpNeeded: Confirm that it is you before you go on.
  TooManyPasskeys: You have enough passkeys.
  WrongPassword: The present password is wrong.
refusal_detail:
  FactorExists: Remove it first if you want to set it up again.
  LastFactor: Add another way first.
  OnHold: You can do this from {until}.
  PasskeyRefused: Try once more, or choose another way.
  TooManyPasskeys: You can have at most {most}. Remove one you do not use.
