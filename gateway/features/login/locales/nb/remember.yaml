remember:
  title: Huskede telefoner
  choose: Husk denne telefonen
  choose_help:
    one: Du er logget inn i ett døgn. Velg det bare på din egen enhet med skjermlås.
    other: Du er logget inn i {count} dager. Velg det bare på din egen enhet med skjermlås.
  until: Husket til {day}
  end: Logg ut huskede telefoner
  end_words: Logger brukeren ut overalt der «Husk denne telefonen» er valgt. Brukeren kan logge inn igjen som vanlig.
  policy_lead: Brukere i foretak kan velge «Husk denne telefonen» og slippe ny innlogging etter 30 minutter uten aktivitet. Det gjelder ikke ansatte i vannverket.
  days: Dager før ny innlogging
  days_help: Fra 0 til 90. Skriv 0 for å slå av valget.
  applies: Kortere tid gjelder med en gang, også for dem som er logget inn. Lengre tid gjelder fra neste innlogging.
trail:
  did:
    remember_policy_set: Satte hvor lenge telefoner huskes
