journals:
  title: Journal
  lead: Dokumenta i alle saker.
  views: Kva vil du sjå?
  until: Skjerma {day}
  view:
    today: I dag
    week: Denne veka
    period: Vel dagar
    ending: Skjerming går ut
    follow_up: Til oppfølging
  none:
    today: Ingenting er journalført i dag.
    week: Ingenting er journalført denne veka.
    period: Ingenting er journalført desse dagane.
    ending: Inga skjerming går ut dei neste 30 dagane.
    follow_up: Ingen dokument ventar på oppfølging.
  file: Last ned som rekneark (CSV)
  column:
    case: Saksnummer
    number: Dokumentnummer
    type: Type
    title: Tittel
    file: Fil
    dated: Dokumentdato
    entered: Journalført
    by: Lagt inn av
    shielded: Skjerma etter
    until: Skjerma til og med
    followed_up: Følgt opp
    running_number: Løpenummer
    correspondent: Avsendar eller mottakar
    case_title: Sakstittel
