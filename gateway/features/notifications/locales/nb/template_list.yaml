sent_texts:
  search: "Søk i navn og tekst"
  show_all: "Vis alle meldinger"
  none: "Ingen meldinger passer med «{q}»."
  topics: "Emner"
  topic:
    cases: "Saker"
    orders: "Bestillinger"
    completion: "Dokumentasjon og oppgaver"
    duty: "Vakt og hendelser"
    publishing: "Publisering"
    firms: "Foretak"
    accounts: "Brukere og innlogging"
    portal: "Nedetid og drift av portalen"
