start:
  title: I dag
  search_hint: Adresse, kunde eller målar
  usual_types: Vanlege sakstypar
  water_off: Vatnet er stengt. Bestill tid for påsetjing
  all_cases: Alle saker
  task:
    question: Svar på spørsmålet
    deficiency: Svar på mangelbrevet
    correction: Rett feil
    documentation: Lever dokumentasjon
    work: Dokumenter og meld ferdig
    owner_waiting: Få stadfesting frå eigaren
    owner_objected: Følg opp motsegna frå eigaren
    warn_neighbours: Varsle dei som mistar vatnet
    new_time: Vel ny tid for bestillinga
  at_least: '{count}+'
  due_today: Frist i dag
  lists: "Andre lister"
  shared_tasks: "Oppgåver i andre sine saker"
cases:
  news: Nytt sidan sist
filter:
  fitter: Fagansvarleg
  task: Oppgåve
  title: Filtrer, sorter og last ned
  type: Sakstype
  status: Status
  due: Frist
  due_in:
    overdue: Gått ut
    week: Innan ei veke
    month: Innan ein månad
  urgent: Hastar
  zone: Sone
  assignee: Saksbehandlar
  assigned:
    me: Meg
    none: Ingen
  sort: Rekkjefølgje
  by:
    latest: Sist endra først
    oldest: Eldst endra først
    due: Næraste frist først
    submitted: Sist sendt inn først
  all: Alle
  apply: Vis
  clear: Fjern filtera
  name: Namn på utvalet
  save: Lagre utvalet
  saved: Lagra utval
  drop: Slett utvalet {name}
  file: Last ned som rekneark (CSV)
csv:
  number: Saksnummer
  type: Sakstype
  title: Tittel
  status: Status
  waiting_on: Ventar på
  place: Stad
  firm: Føretak
  orgnr: Organisasjonsnummer
  zone: Sone
  caseworker: Saksbehandlar
  submitted: Sendt inn
  expected: Svar ventast
  due: Frist
  changed: Endra
  decided: Avgjord
  closed: Avslutta
  handling_days: Behandlingstid (dagar)
  utility_days: Hos vassverket (dagar)
  firm_days: Ventetid hos føretaket (dagar)
  within_deadline: Svar innan fristen
  charged: Gebyr med mva.
  customer: Kunde
  own_reference: Referansen til føretaket
refusal:
  ViewNotFound: Vi finn ikkje utvalet.
  TooManyViews: De har lagra så mange utval det er plass til. Slett eitt først.
