queue:
  next: Neste sak
  title: Saker
  search: Søk på saksnummer, foretak, tiltakshaver, adresse eller tekst
  none: Ingen saker her.
  view:
    aktive: Hos vannverket
    mine: Tildelt meg
    hos-foretak: Hos søkeren
    alle: Alle
firms:
  title: Foretak
  lead: Foretak som søker om tilgang. De som har ventet lengst, står først.
  none: Ingen foretak her.
  waiting: Søkte {when}
  warnings: Se registeret
  says: Foretaket oppgir
  people: Personer
  reason: Begrunnelse
  registry: Enhetsregisteret
  other_name: Navnet er et annet enn i søknaden
  approve: Godkjenn foretaket
  approve_anyway: Godkjenn selv om registeret advarer
  approve_anyway_words: 'Kontroller foretaket på en annen måte før du godkjenner. Enhetsregisteret sier:'
  note: Merknad til foretaket
  reject: Avslå
  reject_reason: Begrunnelse til foretaket
  not_looked_up: Registeret har ikke svart ennå. Opplysningene er ikke kontrollert. Vi spør igjen til registeret svarer.
  expected: "Foretaket venter svar innen {day}"
freezes:
  title: Nedetid
  lead: Perioder der foretakene ikke kan sende inn. Alle bannere og datoer følger det som står her.
  span: Fra {start} til {end}
  stops: 'Stopper:'
  change: Endre eller avlys
  change_lead: De som har fått beskjed om nedetiden, får beskjed om endringen.
  start: Starter
  end: Slutter
  save: Lagre endringen
  cancel: Avlys
  plan: Planlegg nedetid
  blocks: Hva stenges?
  reason: Årsak
  emergency: Akutte hendelser, klager og beskjeder stenges aldri.
  announce: Varsles fra
  announce_help: 'Tomt felt: med en gang.'
desk:
  title: Redaksjon
  new: Ny nyhet
  draft: Utkast
  published: Publisert
  changed: Endret {when}
  headline: Overskrift
  lead: Ingress
  body: Tekst
  save: Lagre
  publish: Publiser
  see: Se den publiserte nyheten
  planned: 'Publiseres {when}'
  preview: Forhåndsvis
  preview_words: Slik blir nyheten. Ingenting er lagret.
  when: Publiseres
  when_help: La feltet stå tomt for å publisere med en gang.
  correction: Rettelse
  correction_help: Hva som er rettet, for dem som har lest nyheten. La feltet stå tomt for skrivefeil.
  files_later: Vedlegg legger du til når utkastet er lagret.
  go_on: Publiser …
  publish_title: 'Publiser «{title}»'
  mailed: 'Sendt på e-post {when}. Mottakere: {count}. Ingen får den to ganger.'
  send: Send
  send_more: Send til flere foretak
  send_title: 'Send «{title}» til flere foretak'
  firms: Send også til foretak
  firms_help: Abonnenter får alltid nyheten på e-post. Godkjente foretak får den når du velger fagområdet deres.
  count: Vis antallet mottakere
  receivers: 'Sendes på e-post til {subscribers} abonnenter og {firms} foretak.'
  further_receivers: 'Sendes på e-post til inntil {firms} foretak.'
  so_many_firms:
    one: '{count} foretak'
    other: '{count} foretak'
running:
  title: Drift
  away: Svarer ikke
  parked: Parkerte bakgrunnsjobber
  parked_lead: Det som ikke lot seg behandle etter flere forsøk. Rett årsaken og kjør på nytt.
  none_parked: Ingen parkerte bakgrunnsjobber.
  event: Hendelse
  service: Tjeneste
  tries: Forsøk
  since: Parkert
  problem: Årsak
  replay: Kjør på nytt
  deliveries: Utsendinger
  none_sent: Ingenting er sendt ennå.
  none_failed: Alt vi har sendt, har kommet fram eller er på vei.
  every: Alle
  not_arrived: Kom ikke fram
  message: Melding
  channel: Kanal
  to: Til
  state: Status
  made: Laget
channel:
  sms: SMS
  email: E-post
  call: Oppringing
delivery:
  waiting: Venter
  sending: Sendes
  sent: Sendt
  delivered: Levert
  failed: Feilet
  expired: Utløpt
