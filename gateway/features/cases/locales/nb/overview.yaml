start:
  title: I dag
  search_hint: Adresse, kunde eller måler
  usual_types: Vanlige sakstyper
  water_off: Vannet er stengt. Bestill tid for påsetting
  all_cases: Alle saker
  task:
    question: Svar på spørsmålet
    deficiency: Svar på mangelbrevet
    correction: Rett feil
    documentation: Lever dokumentasjon
    work: Dokumenter og meld ferdig
    owner_waiting: Få eierens bekreftelse
    owner_objected: Følg opp eierens innsigelse
    warn_neighbours: Varsle dem som mister vannet
    new_time: Velg ny tid for bestillingen
  at_least: '{count}+'
  due_today: Frist i dag
  lists: "Andre lister"
  shared_tasks: "Oppgaver i andres saker"
cases:
  news: Nytt siden sist
filter:
  fitter: Fagansvarlig
  task: Oppgave
  title: Filtrer, sorter og last ned
  type: Sakstype
  status: Status
  due: Frist
  due_in:
    overdue: Gått ut
    week: Innen en uke
    month: Innen en måned
  urgent: Haster
  zone: Sone
  assignee: Saksbehandler
  assigned:
    me: Meg
    none: Ingen
  sort: Rekkefølge
  by:
    latest: Sist endret først
    oldest: Eldst endret først
    due: Nærmeste frist først
    submitted: Sist sendt inn først
  all: Alle
  apply: Vis
  clear: Fjern filtrene
  name: Navn på utvalget
  save: Lagre utvalget
  saved: Lagrede utvalg
  drop: Slett utvalget {name}
  file: Last ned som regneark (CSV)
csv:
  number: Saksnummer
  type: Sakstype
  title: Tittel
  status: Status
  waiting_on: Venter på
  place: Sted
  firm: Foretak
  orgnr: Organisasjonsnummer
  zone: Sone
  caseworker: Saksbehandler
  submitted: Sendt inn
  expected: Svar ventes
  due: Frist
  changed: Endret
  decided: Avgjort
  closed: Avsluttet
  handling_days: Behandlingstid (dager)
  utility_days: Hos vannverket (dager)
  firm_days: Ventetid hos foretaket (dager)
  within_deadline: Svar innen fristen
  charged: Gebyrer med mva.
  customer: Kunde
  own_reference: Foretakets referanse
refusal:
  ViewNotFound: Vi finner ikke utvalget.
  TooManyViews: Dere har lagret så mange utvalg det er plass til. Slett ett først.
