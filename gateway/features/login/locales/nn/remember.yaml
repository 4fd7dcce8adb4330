remember:
  title: Hugsa telefonar
  choose: Hugs denne telefonen
  choose_help:
    one: Du er logga inn i eitt døgn. Vel det berre på di eiga eining med skjermlås.
    other: Du er logga inn i {count} dagar. Vel det berre på di eiga eining med skjermlås.
  until: Hugsa til {day}
  end: Logg ut hugsa telefonar
  end_words: Loggar brukaren ut overalt der «Hugs denne telefonen» er valt. Brukaren kan logge inn att som vanleg.
  policy_lead: Brukarar i føretak kan velje «Hugs denne telefonen» og sleppe ny innlogging etter 30 minutt utan aktivitet. Det gjeld ikkje tilsette i vassverket.
  days: Dagar før ny innlogging
  days_help: Frå 0 til 90. Skriv 0 for å slå av valet.
  applies: Kortare tid gjeld med ein gong, også for dei som er logga inn. Lengre tid gjeld frå neste innlogging.
trail:
  did:
    remember_policy_set: Sette kor lenge telefonar blir hugsa
