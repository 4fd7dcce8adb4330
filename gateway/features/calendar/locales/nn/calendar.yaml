calendar:
  title: Kalender
  all_orders: Alle bestillingar
  from_today: Frå i dag
  weeks: Veker
  nothing: Ingenting
  nothing_coming: Ingenting dei neste fire vekene.
  starts: Oppstart denne veka
  starts_none: Ingen har planlagt oppstart denne veka.
  begun: Arbeidet er i gang
  of_zone: Bestillingar
  of_duty: Vakter og bestillingar
  kind:
    start: Planlagd oppstart
    answer: Siste dag å svare
    documentation: Siste dag for sluttdokumentasjon
    duty: Siste dag
  subscribe: Få kalenderen på telefonen eller i Outlook
  lead: Lag ei adresse og lim ho inn i kalenderprogrammet ditt. Det som er nytt, kjem då av seg sjølv.
  secret: Adressa er di eiga. Den som har ho, kan lese kalenderen utan å logge inn, så ikkje del ho. Ho sluttar å verke når du får nytt passord, melder telefonen mista, blir sperra eller sluttar i føretaket eller hos vassverket.
  make: Lag adresse
  made: Adressa er laga
  copy_now: Kopier ho no. Ho blir vist berre denne eine gongen.
  address: Kalenderadresse
  how: Slik legg du ho inn
  in:
    outlook: Outlook
    google: Google Kalender
    apple: iPhone og Mac
  way:
    outlook: Legg til kalender, Abonner frå nettet. Lim inn adressa.
    google: På PC, pluss ved Andre kalendrar, Frå nettadresse. Lim inn adressa.
    apple: Kalender, Legg til kalender, Legg til abonnement. Lim inn adressa.
  in_use: Adresser i bruk
  made_on: Laga {day}
  read: Sist lesen {when}
  never_read: Ikkje lesen enno
  renew: Lag ny adresse
  renew_named: Lag ny adresse for {name}. Den gamle sluttar å verke.
  end: Avslutt
  end_named: Avslutt adressa for {name}
refusal:
  CalendarAddressNotFound: Denne kalenderadressa er ikkje i bruk.
