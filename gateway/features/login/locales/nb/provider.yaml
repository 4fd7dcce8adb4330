provider:
  button: Logg inn med {name}
  words: Vi spør ikke om passord her, men kan be om en kode etterpå.
refusal:
  NoLoginProvider: Vannverket har ikke egen innlogging.
  ProviderDenied: Du får ikke tilgang hit med denne innloggingen.
  ProviderUnavailable: Innloggingen hos vannverket svarer ikke akkurat nå.
refusal_detail:
  ProviderDenied: Kontakt den som styrer tilganger hos vannverket, eller logg inn på en annen måte.
  ProviderUnavailable: Prøv igjen om litt, eller logg inn med e-post og passord.
