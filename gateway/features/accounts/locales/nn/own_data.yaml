refusal:
  UnreadableFile: Fila kan ikkje importerast.
refusal_detail:
  UnreadableFile: Lagre tabellen som Excel-arbeidsbok (.xlsx) eller CSV, og prøv igjen.
field:
  firm_unknown: Føretaket er ikkje kjent her. Godkjenn eller importer føretaket først.
  user_removed: Personen er fjerna frå føretaket tidlegare. Føretaket kan invitere på nytt.
  row_inactive: Rada er ikkje merkt som aktiv, så ho blir ikkje importert.
  last_administrator: Føretaket ville mista den siste administratoren.
  repeated: Det same står på ei rad lenger oppe i fila.
frame:
  choose_firm: Kven handlar du på vegner av?
  switch: Byt
users:
  administer: Administrer brukarane
  search_people: Søk på namn eller e-post
  done: Endringa er lagra.
import:
  title: Importer brukarar
  lead: Hent inn brukarar frå eit anna system. Dei vel passord og registrerer mobil sjølve ved neste innlogging.
  file_title: Vel fil
  how: Ei rad per person og føretak. Fleire roller blir skilde med +. Rekkjefølgja på kolonnane er fri.
  file: Excel- eller CSV-fil
  try: Prøv utan å lagre
  run: Gjennomfør importen
  report: Rapport
  dry: Dette er ein prøve. Ingenting er lagra enno.
  done: Importen er gjennomført.
  line: Linje
  becomes: Resultat
  one_sheet: Berre arket «{sheet}» er lese. Kvart av dei andre må importerast for seg.
  why: Merknad
  outcome:
    new: Ny brukar
    added: Kjend brukar lagd til i nytt føretak
    changed: Endra roller
    unchanged: Inga endring
    refused: Avvist
  column:
    status: Status
    email: E-post
    name: Namn
    orgnr: Orgnr
    roles: Roller
    language: Språk
trail:
  title: Sporing
  lead: Kven som har gjort kva i portalen, og kven som har prøvd å logge inn. Oppslag her blir òg loggførte.
  person: Person
  stream: Endringar eller lesing
  streams:
    all: Begge
    changes: Endringar
    tries: Lesing og mislykka forsøk
  since: Frå og med
  until: Til og med
  kind:
    person: Person
    firm: Føretak
    utility: Vassverk
    invitation: Invitasjon
    address: Adresse
  none: Ingenting å vise.
own_data:
  title: Personvern
  export: Last ned opplysningane om deg
  export_words: "Du får éi fil med alt portalen har om deg: profil, tilgangar, innloggingar og sporing, og dessutan"
  kept:
    cases: "Saker: beskjedar du har skrive og lese, det du har sendt inn og lagra, og visingane dine."
    documents: "Dokument: filene du har sendt inn, og kva for nokre du har opna. Sjølve filene ligg på sakene."
    notify: "Meldingar: det som er sendt deg, med adressa det gjekk til."
    seminars: Påmeldingar til fagdagar og det du har sagt om dei.
  download: Last ned
  only_here: Fila gjeld {utility} og denne portalen. Har du tilgang hos fleire vassverk, eller i den andre portalen, lastar du ned der òg.
  missing: Noko manglar akkurat no
  missing_words: Desse delane svarar ikkje. Prøv igjen om litt, eller last ned det som finst. Fila seier kva som manglar.
  again: Prøv igjen
  anyway: Last ned utan dei
  part:
    cases: Saker
    documents: Dokument
    notify: Meldingar
  erase: Slett brukaren din
  erase_words: Du blir logga ut overalt, og namn, e-post, mobil og passord blir sletta. Namnet ditt blir ståande i saker og dokument som er sende inn. Dette kan ikkje angrast.
  sure: Eg forstår at brukaren blir sletta for godt
  tick: Kryss av for at du forstår at brukaren blir sletta for godt.
  erase_yes: Slett brukaren min
  erased: Brukaren er sletta
  erased_words: Takk for at du har brukt portalen. Vil du tilbake, må nokon invitere deg på nytt.
  leave: Forlat {firm}
  leave_words: Du mistar tilgangen til sakene til føretaket og blir logga ut overalt. Brukaren din beheld du.
  leave_yes: Forlat føretaket
