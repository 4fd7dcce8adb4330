inactivity:
  title: Kontoer som ikke brukes
  lead: Eieren varsles, kontoen låses, og til slutt slettes den. Dokumenter i arkivet beholder navnet.
  warn_days: Dager uten innlogging før varsel
  warn_help: Fra 90 til 3650.
  rest_days: Dager fra varsel til låsing
  rest_help: Fra 14 til 365. En administrator kan åpne kontoen igjen.
  erase_days: Dager fra låsing til sletting
  erase_help: Fra 30 til 3650.
  several: Har en person tilgang hos flere vannverk, gjelder den lengste tiden.
trail:
  did:
    inactivity_times_set: Satte tidene for ubrukte kontoer
