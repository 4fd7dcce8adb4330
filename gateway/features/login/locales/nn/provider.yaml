provider:
  button: Logg inn med {name}
  words: Vi spør ikkje om passord her, men kan be om ein kode etterpå.
refusal:
  NoLoginProvider: Vassverket har ikkje eiga innlogging.
  ProviderDenied: Du får ikkje tilgang hit med denne innlogginga.
  ProviderUnavailable: Innlogginga hos vassverket svarer ikkje akkurat no.
refusal_detail:
  ProviderDenied: Kontakt den som styrer tilgangar hos vassverket, eller logg inn på ein annan måte.
  ProviderUnavailable: Prøv igjen om litt, eller logg inn med e-post og passord.
