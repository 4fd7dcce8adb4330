ansattporten:
  title: Ansattporten
  not_configured: ANSATTPORTEN er tom, så foretakene får ikke tilbud om Ansattporten.
  duplicate: "{utility}: ANSATTPORTEN har flere klienter for dette vannverket, og bare den første brukes. Fjern de andre."
  test_environment: "{utility}: I Digdirs testmiljø kan alle logge inn som en hvilken som helst testbruker. Fjern ANSATTPORTEN.issuer før ekte bruk."
  no_answer: "{utility}: {issuer} gir ikke noe brukbart svar ({error}). Sjekk ANSATTPORTEN.issuer og brannmuren."
  client_rejected: "{utility}: Ansattporten avviser klienten ({error}). Sjekk ANSATTPORTEN.client_id og client_secret. Klienten må bruke client_secret_basic."
  try_it: "{utility}: Returadressen er adressen til Entreprenørportalen fulgt av {path}. Bare en ekte innlogging tester den og Altinn-ressursen."
