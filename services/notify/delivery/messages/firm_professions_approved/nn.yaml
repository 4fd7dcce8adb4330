email:
  subject: Fagområda er godkjende
  body: |
    Hei!

    {utility} har godkjent fagområda de bad om. Føretaket er no registrert med: {professions}.
