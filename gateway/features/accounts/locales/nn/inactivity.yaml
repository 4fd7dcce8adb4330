inactivity:
  title: Kontoar som ikkje blir brukte
  lead: Eigaren blir varsla, kontoen blir låst, og til slutt sletta. Dokument i arkivet held på namnet.
  warn_days: Dagar utan innlogging før varsel
  warn_help: Frå 90 til 3650.
  rest_days: Dagar frå varsel til låsing
  rest_help: Frå 14 til 365. Ein administrator kan opne kontoen att.
  erase_days: Dagar frå låsing til sletting
  erase_help: Frå 30 til 3650.
  several: Har ein person tilgang hos fleire vassverk, gjeld den lengste tida.
trail:
  did:
    inactivity_times_set: Sette tidene for ubrukte kontoar
