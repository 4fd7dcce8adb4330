journals:
  search: Søk i journalen
  search_help: Tittel, namn, adresse, saksnummer eller løpenummer.
  find: Søk
  no_match: Ingen dokument passar til søket.
  from: Frå {name}
  to: Til {name}
journal:
  running_number: Løpenummer
  correspondent:
    incoming: Avsendar
    outgoing: Mottakar
    either: Avsendar eller mottakar
  correspondent_help: La feltet stå tomt om det er søkjaren som har saka. Eit dokument til andre må du sende sjølv.
correction:
  title: Rett journalposten
  history: Rettingar
  changed: '{field}: «{old}» vart retta til «{new}».'
  field:
    title: Tittel
    correspondent: Avsendar eller mottakar
    dated_on: Datoen til dokumentet
  reason: Kvifor blir han retta?
  reason_help: Tilsette ser grunnen og den gamle verdien. Fila blir ikkje endra.
  save: Lagre rettinga
field:
  nothing_corrected: Ingenting er endra.
refusal:
  NotAnEntry: Dokumentet er ikkje ein eigen journalpost, og kan ikkje rettast.
