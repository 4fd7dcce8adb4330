refusal:
  UnreadableFile: Filen kan ikke importeres.
refusal_detail:
  UnreadableFile: Lagre tabellen som Excel-arbeidsbok (.xlsx) eller CSV, og prøv igjen.
field:
  firm_unknown: Foretaket er ikke kjent her. Godkjenn eller importer foretaket først.
  user_removed: Personen er fjernet fra foretaket tidligere. Foretaket kan invitere på nytt.
  row_inactive: Raden er ikke merket som aktiv, så den blir ikke importert.
  last_administrator: Foretaket ville mistet den siste administratoren.
  repeated: Det samme står på en rad lenger opp i filen.
frame:
  choose_firm: Hvem handler du på vegne av?
  switch: Bytt
users:
  administer: Administrer brukerne
  search_people: Søk på navn eller e-post
  done: Endringen er lagret.
import:
  title: Importer brukere
  lead: Hent inn brukere fra et annet system. De velger passord og registrerer mobil selv ved neste innlogging.
  file_title: Velg fil
  how: En rad per person og foretak. Flere roller skilles med +. Rekkefølgen på kolonnene er fri.
  file: Excel- eller CSV-fil
  try: Prøv uten å lagre
  run: Gjennomfør importen
  report: Rapport
  dry: Dette er en prøve. Ingenting er lagret ennå.
  done: Importen er gjennomført.
  line: Linje
  becomes: Resultat
  one_sheet: Bare arket «{sheet}» er lest. Hvert av de andre må importeres for seg.
  why: Merknad
  outcome:
    new: Ny bruker
    added: Kjent bruker lagt til i nytt foretak
    changed: Endrede roller
    unchanged: Ingen endring
    refused: Avvist
  column:
    status: Status
    email: E-post
    name: Navn
    orgnr: Orgnr
    roles: Roller
    language: Språk
trail:
  title: Sporing
  lead: Hvem som har gjort hva i portalen, og hvem som har prøvd å logge inn. Oppslag her blir også loggført.
  person: Person
  stream: Endringer eller lesing
  streams:
    all: Begge
    changes: Endringer
    tries: Lesing og mislykkede forsøk
  since: Fra og med
  until: Til og med
  kind:
    person: Person
    firm: Foretak
    utility: Vannverk
    invitation: Invitasjon
    address: Adresse
  none: Ingenting å vise.
own_data:
  title: Personvern
  export: Last ned opplysningene om deg
  export_words: "Du får én fil med alt portalen har om deg: profil, tilganger, innlogginger og sporing, og dessuten"
  kept:
    cases: "Saker: beskjeder du har skrevet og lest, det du har sendt inn og lagret, og visningene dine."
    documents: "Dokumenter: filene du har sendt inn, og hvilke du har åpnet. Selve filene ligger på sakene."
    notify: "Meldinger: det som er sendt deg, med adressen det gikk til."
    seminars: Påmeldinger til fagdager og det du har sagt om dem.
  download: Last ned
  only_here: Filen gjelder {utility} og denne portalen. Har du tilgang hos flere vannverk, eller i den andre portalen, laster du ned der også.
  missing: Noe mangler akkurat nå
  missing_words: Disse delene svarer ikke. Prøv igjen om litt, eller last ned det som finnes. Filen sier hva som mangler.
  again: Prøv igjen
  anyway: Last ned uten dem
  part:
    cases: Saker
    documents: Dokumenter
    notify: Meldinger
  erase: Slett brukeren din
  erase_words: Du logges ut overalt, og navn, e-post, mobil og passord slettes. Navnet ditt blir stående i saker og dokumenter som er sendt inn. Dette kan ikke angres.
  sure: Jeg forstår at brukeren slettes for godt
  tick: Kryss av for at du forstår at brukeren slettes for godt.
  erase_yes: Slett brukeren min
  erased: Brukeren er slettet
  erased_words: Takk for at du har brukt portalen. Vil du tilbake, må noen invitere deg på nytt.
  leave: Forlat {firm}
  leave_words: Du mister tilgangen til foretakets saker og logges ut overalt. Brukeren din beholder du.
  leave_yes: Forlat foretaket
