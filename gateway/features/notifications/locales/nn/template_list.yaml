sent_texts:
  search: "Søk i namn og tekst"
  show_all: "Vis alle meldingar"
  none: "Ingen meldingar passar med «{q}»."
  topics: "Emne"
  topic:
    cases: "Saker"
    orders: "Bestillingar"
    completion: "Dokumentasjon og oppgåver"
    duty: "Vakt og hendingar"
    publishing: "Publisering"
    firms: "Føretak"
    accounts: "Brukarar og innlogging"
    portal: "Nedetid og drift av portalen"
