email:
  subject: Fagområdene er godkjent
  body: |
    Hei!

    {utility} har godkjent fagområdene dere ba om. Foretaket er nå registrert med: {professions}.
