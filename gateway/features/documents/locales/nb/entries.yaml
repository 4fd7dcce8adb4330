journals:
  search: Søk i journalen
  search_help: Tittel, navn, adresse, saksnummer eller løpenummer.
  find: Søk
  no_match: Ingen dokumenter passer til søket.
  from: Fra {name}
  to: Til {name}
journal:
  running_number: Løpenummer
  correspondent:
    incoming: Avsender
    outgoing: Mottaker
    either: Avsender eller mottaker
  correspondent_help: La feltet stå tomt hvis det er søkeren som har saken. Et dokument til andre må du sende selv.
correction:
  title: Rett journalposten
  history: Rettinger
  changed: '{field}: «{old}» ble rettet til «{new}».'
  field:
    title: Tittel
    correspondent: Avsender eller mottaker
    dated_on: Dokumentets dato
  reason: Hvorfor rettes den?
  reason_help: Ansatte ser grunnen og den gamle verdien. Filen endres ikke.
  save: Lagre rettingen
field:
  nothing_corrected: Ingenting er endret.
refusal:
  NotAnEntry: Dokumentet er ikke en egen journalpost, og kan ikke rettes.
