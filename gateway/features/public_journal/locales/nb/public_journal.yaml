public_journal:
  title: Offentlig journal
  lead: Dokumenter som vannverket har mottatt og sendt i portalen.
  not_here: Vannverket publiserer ikke journalen sin her.
  access: Alle kan be om innsyn i journalen og dokumentene, også anonymt. Oppgi saksnummeret hvis du har det.
  contact: Kontakt oss
  search: Ord eller saksnummer
  xml: Last ned som XML (Noark 5)
  masked: Avskjermet
  entered: Journalført {day}, nr. {number}
  dated: Datert {day}
  exempt: 'Unntatt: {basis}'
  none: Ingen dokumenter passer i denne perioden.
  delayed.one: Dokumenter vises her dagen etter at de er journalført.
  delayed.other: Dokumenter vises her {count} dager etter at de er journalført.
  settings_lead: Alle kan se tittel, dato, avsender eller mottaker, sakstype og adresse for inngående og utgående dokumenter. Filene vises ikke, og det som er skjermet, er tatt ut.
  'on': Publiseres fra {day}
  'off': Publiseres ikke
  see: Se journalen slik publikum ser den
  first_day: Første dag
  first_day_help: Velger du en tidligere dag, vises de eldre dokumentene med en gang. Les gjennom titlene først.
  delay: Dager før publisering
  delay_help: Tiden dere har til å rette og skjerme, fra 0 til 30 dager.
  omitted_types: Sakstyper som ikke publiseres
  types_without_address: Sakstyper som publiseres uten adresse
  types: Sakstyper
  switch_on: Publiser journalen
  switch_off: Stopp publiseringen
field:
  period_over_a_year: Velg en periode på høyst ett år.
  too_many_entries: Perioden har mer enn {most} dokumenter. Velg en kortere periode.
refusal:
  PublicJournalOff: Vannverket publiserer ikke journalen sin her.
