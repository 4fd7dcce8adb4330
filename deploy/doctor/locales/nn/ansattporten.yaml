ansattporten:
  title: Ansattporten
  not_configured: ANSATTPORTEN er tom, så føretaka får ikkje tilbod om Ansattporten.
  duplicate: "{utility}: ANSATTPORTEN har fleire klientar for dette vassverket, og berre den første blir brukt. Fjern dei andre."
  test_environment: "{utility}: I testmiljøet til Digdir kan alle logge inn som kva testbrukar som helst. Fjern ANSATTPORTEN.issuer før ekte bruk."
  no_answer: "{utility}: {issuer} gir ikkje noko brukande svar ({error}). Sjekk ANSATTPORTEN.issuer og brannmuren."
  client_rejected: "{utility}: Ansattporten avviser klienten ({error}). Sjekk ANSATTPORTEN.client_id og client_secret. Klienten må bruke client_secret_basic."
  try_it: "{utility}: Returadressa er adressa til Entreprenørportalen følgd av {path}. Berre ei ekte innlogging testar henne og Altinn-ressursen."
