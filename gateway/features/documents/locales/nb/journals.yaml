journals:
  title: Journal
  lead: Dokumentene i alle saker.
  views: Hva vil du se?
  until: Skjermet {day}
  view:
    today: I dag
    week: Denne uken
    period: Velg dager
    ending: Skjerming går ut
    follow_up: Til oppfølging
  none:
    today: Ingenting er journalført i dag.
    week: Ingenting er journalført denne uken.
    period: Ingenting er journalført disse dagene.
    ending: Ingen skjerming går ut de neste 30 dagene.
    follow_up: Ingen dokumenter venter på oppfølging.
  file: Last ned som regneark (CSV)
  column:
    case: Saksnummer
    number: Dokumentnummer
    type: Type
    title: Tittel
    file: Fil
    dated: Dokumentdato
    entered: Journalført
    by: Lagt inn av
    shielded: Skjermet etter
    until: Skjermet til og med
    followed_up: Fulgt opp
    running_number: Løpenummer
    correspondent: Avsender eller mottaker
    case_title: Sakstittel
