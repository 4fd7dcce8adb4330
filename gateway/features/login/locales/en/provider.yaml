provider:
  button: Log in with {name}
  words: We do not ask for a password here, but may ask for a code afterwards.
refusal:
  NoLoginProvider: The utility has no login of its own.
  ProviderDenied: This login does not give you access here.
  ProviderUnavailable: The utility's own login does not answer right now.
refusal_detail:
  ProviderDenied: Contact whoever manages access at the utility, or log in another way.
  ProviderUnavailable: Try again in a while, or log in with e-mail and password.
