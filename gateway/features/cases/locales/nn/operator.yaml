queue:
  next: Neste sak
  title: Saker
  search: Søk på saksnummer, føretak, tiltakshavar, adresse eller tekst
  none: Ingen saker her.
  view:
    aktive: Hos vassverket
    mine: Tildelt meg
    hos-foretak: Hos søkjaren
    alle: Alle
firms:
  title: Føretak
  lead: Føretak som søkjer om tilgang. Dei som har venta lengst, står først.
  none: Ingen føretak her.
  waiting: Søkte {when}
  warnings: Sjå registeret
  says: Føretaket oppgjev
  people: Personar
  reason: Grunngjeving
  registry: Einingsregisteret
  other_name: Namnet er eit anna enn i søknaden
  approve: Godkjenn føretaket
  approve_anyway: Godkjenn sjølv om registeret åtvarar
  approve_anyway_words: 'Kontroller føretaket på ein annan måte før du godkjenner. Einingsregisteret seier:'
  note: Merknad til føretaket
  reject: Avslå
  reject_reason: Grunngjeving til føretaket
  not_looked_up: Registeret har ikkje svart enno. Opplysningane er ikkje kontrollerte. Vi spør igjen til registeret svarer.
  expected: "Føretaket ventar svar innan {day}"
freezes:
  title: Nedetid
  lead: Periodar der føretaka ikkje kan sende inn. Alle banner og datoar følgjer det som står her.
  span: Frå {start} til {end}
  stops: 'Stoppar:'
  change: Endre eller avlys
  change_lead: Dei som har fått beskjed om nedetida, får beskjed om endringa.
  start: Startar
  end: Sluttar
  save: Lagre endringa
  cancel: Avlys
  plan: Planlegg nedetid
  blocks: Kva blir stengt?
  reason: Årsak
  emergency: Akutte hendingar, klager og beskjedar blir aldri stengde.
  announce: Blir varsla frå
  announce_help: 'Tomt felt: med ein gong.'
desk:
  title: Redaksjon
  new: Nytt nyhende
  draft: Utkast
  published: Publisert
  changed: Endra {when}
  headline: Overskrift
  lead: Ingress
  body: Tekst
  save: Lagre
  publish: Publiser
  see: Sjå det publiserte nyhendet
  planned: 'Blir publisert {when}'
  preview: Førehandsvis
  preview_words: Slik blir nyhendet. Ingenting er lagra.
  when: Blir publisert
  when_help: La feltet stå tomt for å publisere med ein gong.
  correction: Retting
  correction_help: Kva som er retta, for dei som har lese nyhendet. La feltet stå tomt for skrivefeil.
  files_later: Vedlegg legg du til når utkastet er lagra.
  go_on: Publiser …
  publish_title: 'Publiser «{title}»'
  mailed: 'Send på e-post {when}. Mottakarar: {count}. Ingen får det to gonger.'
  send: Send
  send_more: Send til fleire føretak
  send_title: 'Send «{title}» til fleire føretak'
  firms: Send òg til føretak
  firms_help: Abonnentar får alltid nyhendet på e-post. Godkjende føretak får det når du vel fagområdet deira.
  count: Vis talet på mottakarar
  receivers: 'Blir send på e-post til {subscribers} abonnentar og {firms} føretak.'
  further_receivers: 'Blir send på e-post til inntil {firms} føretak.'
  so_many_firms:
    one: '{count} føretak'
    other: '{count} føretak'
running:
  title: Drift
  away: Svarer ikkje
  parked: Parkerte bakgrunnsjobbar
  parked_lead: Det som ikkje lét seg behandle etter fleire forsøk. Rett årsaka og køyr på nytt.
  none_parked: Ingen parkerte bakgrunnsjobbar.
  event: Hending
  service: Teneste
  tries: Forsøk
  since: Parkert
  problem: Årsak
  replay: Køyr på nytt
  deliveries: Utsendingar
  none_sent: Ingenting er sendt enno.
  none_failed: Alt vi har sendt, har kome fram eller er på veg.
  every: Alle
  not_arrived: Kom ikkje fram
  message: Melding
  channel: Kanal
  to: Til
  state: Status
  made: Laga
channel:
  sms: SMS
  email: E-post
  call: Oppringing
delivery:
  waiting: Ventar
  sending: Blir sendt
  sent: Sendt
  delivered: Levert
  failed: Feila
  expired: Utgått
