emergency:
  label: Akutte hendelser
  lead: Akutt lekkasje eller fare?
  call: Ring Vaktsentralen
  report: Meld akutt hendelse
  title: Meld en akutt hendelse
  first_ring: Ring først. Vaktsentralen svarer hele døgnet.
  life: 'Er liv i fare, ring nødetatene: 110 brann, 112 politi, 113 ambulanse.'
  write: Eller meld fra til {utility} her
  is_for: Denne siden gjelder {utility}.
  report_to_other: Meld fra til {utility} i stedet
  what: Hva skjer?
  where: Hvor er det?
  where_help: Adresse, eller beskriv stedet.
  severity: Hvor alvorlig er det?
  water_off: Er vannet stengt?
  partly: Delvis
  unknown: Vet ikke
  hazards: Er det fare for noe av dette?
  name: Navnet ditt
  phone: Telefon
  phone_help: Med mobilnummer får du lenke til status på SMS.
  role: Hvem er du?
  send: Send og varsle vakten
  sending: Sender meldingen …
  unsent: Meldingen er ikke sendt
  unsent_words: Ring nå. Meldingen ligger på telefonen og sendes når du har nett og en side her er åpen.
  unsent_refused: Noe mangler i meldingen.
  unsent_open: Åpne den og send på nytt
  unsent_drop: Jeg har ringt. Slett meldingen
  send_now: Send nå
  sent_later: Meldingen til Vaktsentralen er sendt.
  sent_follow: Se om vakten har tatt den
  ring_too: Ring også hvis det er fare for folk eller store verdier
  afterwards: Oppgi referansen når du ringer.
  photos: Legg til bilder
  photo_sent: Bildet er mottatt.
  photos_refused:
    one: Ett av bildene dine lot seg ikke åpne, så vakten har ikke fått det. Ta gjerne et nytt.
    other: '{count} av bildene dine lot seg ikke åpne, så vakten har ikke fått dem. Ta gjerne nye.'
  grave_1: Folk i fare, eller mange uten vann
  grave_2: Vannet gjør skade nå
  grave_3: Det kan vente noen timer
  grave_4: Det haster ikke
  state:
    received: Meldingen er mottatt
    unsure: Meldingen er mottatt
    taken: Vakten har tatt meldingen
    closed: Hendelsen er avsluttet
  state_words:
    received: Vakten blir ringt opp nå.
    unsure: Vi får ikke sjekket akkurat nå om vakten har tatt den. Ring hvis det haster.
    taken: Vakten ringer deg hvis noe er uklart.
    closed: Ring Vaktsentralen hvis det ikke stemmer.
  reported_at: "Mottatt {when}."
  taken_at: "Tatt {when}."
  follow: La siden stå oppe, så ser du når vakten har tatt meldingen.
  phone_only: Vi tar imot akutte meldinger på telefon.
  call_number: Ring vakttelefonen
  closed_at: Avsluttet {when}.
  notice_afterwards: Utfører du arbeid i forbindelse med hendelsen, sender du rørleggermelding etterpå.
severity:
  '1': Kritisk
  '2': Høy
  '3': Middels
  '4': Lav
hazard:
  ice: Is på veien
  undermining: Undergraving
  traffic: Trafikk
  electricity: Strøm
  landslide: Skred
  other: Annet
reporter:
  rorlegger: Rørlegger
  entreprenor: Entreprenør
  subscriber: Abonnent
  police_fire: Politi eller brannvesen
  employee: Ansatt
  other: Annet
freeze:
  label: Planlagt nedetid
  active: 'Stengt nå: {what}. Åpner igjen {until}. Akutte hendelser meldes som vanlig.'
  announced: Fra {start} til {until} stenges {what}. Utkast kan skrives hele tiden.
  blocks:
    new_cases: innsending av nye saker
    supplements: ettersending i eksisterende saker
  starts_in: Stenger om @
  ends_in: Åpner om @
  none: Ingen nedetid er planlagt.
  state:
    planned: Planlagt
    announced: Varslet
    active: Pågår
    ended: Avsluttet
    cancelled: Avlyst
