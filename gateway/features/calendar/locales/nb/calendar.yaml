calendar:
  title: Kalender
  all_orders: Alle bestillinger
  from_today: Fra i dag
  weeks: Uker
  nothing: Ingenting
  nothing_coming: Ingenting de neste fire ukene.
  starts: Oppstart denne uken
  starts_none: Ingen har planlagt oppstart denne uken.
  begun: Arbeidet er i gang
  of_zone: Bestillinger
  of_duty: Vakter og bestillinger
  kind:
    start: Planlagt oppstart
    answer: Siste dag å svare
    documentation: Siste dag for sluttdokumentasjon
    duty: Siste dag
  subscribe: Få kalenderen på telefonen eller i Outlook
  lead: Lag en adresse og lim den inn i kalenderprogrammet ditt. Det som er nytt, kommer da av seg selv.
  secret: Adressen er din egen. Den som har den, kan lese kalenderen uten å logge inn, så ikke del den. Den slutter å virke når du får nytt passord, melder telefonen mistet, blir sperret eller slutter i foretaket eller hos vannverket.
  make: Lag adresse
  made: Adressen er laget
  copy_now: Kopier den nå. Den vises bare denne ene gangen.
  address: Kalenderadresse
  how: Slik legger du den inn
  in:
    outlook: Outlook
    google: Google Kalender
    apple: iPhone og Mac
  way:
    outlook: Legg til kalender, Abonner fra nettet. Lim inn adressen.
    google: På PC, pluss ved Andre kalendere, Fra nettadresse. Lim inn adressen.
    apple: Kalender, Legg til kalender, Legg til abonnement. Lim inn adressen.
  in_use: Adresser i bruk
  made_on: Laget {day}
  read: Sist lest {when}
  never_read: Ikke lest ennå
  renew: Lag ny adresse
  renew_named: Lag ny adresse for {name}. Den gamle slutter å virke.
  end: Avslutt
  end_named: Avslutt adressen for {name}
refusal:
  CalendarAddressNotFound: Denne kalenderadressen er ikke i bruk.
