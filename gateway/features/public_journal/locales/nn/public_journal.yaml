public_journal:
  title: Offentleg journal
  lead: Dokument som vassverket har motteke og sendt i portalen.
  not_here: Vassverket publiserer ikkje journalen sin her.
  access: Alle kan be om innsyn i journalen og dokumenta, også anonymt. Oppgje saksnummeret om du har det.
  contact: Kontakt oss
  search: Ord eller saksnummer
  xml: Last ned som XML (Noark 5)
  masked: Avskjerma
  entered: Journalført {day}, nr. {number}
  dated: Datert {day}
  exempt: 'Unnateke: {basis}'
  none: Ingen dokument passar i denne perioden.
  delayed.one: Dokument blir viste her dagen etter at dei er journalførte.
  delayed.other: Dokument blir viste her {count} dagar etter at dei er journalførte.
  settings_lead: Alle kan sjå tittel, dato, avsendar eller mottakar, sakstype og adresse for inngåande og utgåande dokument. Filene blir ikkje viste, og det som er skjerma, er teke ut.
  'on': Blir publisert frå {day}
  'off': Blir ikkje publisert
  see: Sjå journalen slik publikum ser han
  first_day: Første dag
  first_day_help: Vel du ein tidlegare dag, blir dei eldre dokumenta viste med ein gong. Les gjennom titlane først.
  delay: Dagar før publisering
  delay_help: Tida de har til å rette og skjerme, frå 0 til 30 dagar.
  omitted_types: Sakstypar som ikkje blir publiserte
  types_without_address: Sakstypar som blir publiserte utan adresse
  types: Sakstypar
  switch_on: Publiser journalen
  switch_off: Stopp publiseringa
field:
  period_over_a_year: Vel ein periode på høgst eitt år.
  too_many_entries: Perioden har meir enn {most} dokument. Vel ein kortare periode.
refusal:
  PublicJournalOff: Vassverket publiserer ikkje journalen sin her.
