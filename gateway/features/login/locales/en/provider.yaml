provider:
  button: Log in with {name}
  words: We do not ask for a password here, but may ask for a code afterwards.
refusal:
  NoLoginProvider: The utility does not use single sign-on.
  ProviderDenied: This login does not give you access here.
  ProviderUnavailable: The utility's single sign-on is not responding.
refusal_detail:
  ProviderDenied: Contact the person who manages access at the utility, or log in another way.
  ProviderUnavailable: Try again shortly, or log in with your email address and password.
