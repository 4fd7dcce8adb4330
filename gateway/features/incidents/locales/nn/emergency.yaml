emergency:
  label: Akutte hendingar
  lead: Akutt lekkasje eller fare?
  call: Ring Vaktsentralen
  report: Meld akutt hending
  title: Meld ei akutt hending
  first_ring: Ring først. Vaktsentralen svarar heile døgnet.
  life: 'Er liv i fare, ring naudetatane: 110 brann, 112 politi, 113 ambulanse.'
  write: Eller meld frå til {utility} her
  is_for: Denne sida gjeld {utility}.
  report_to_other: Meld frå til {utility} i staden
  what: Kva skjer?
  where: Kvar er det?
  where_help: Adresse, eller skildre staden.
  severity: Kor alvorleg er det?
  water_off: Er vatnet stengt?
  partly: Delvis
  unknown: Veit ikkje
  hazards: Er det fare for noko av dette?
  name: Namnet ditt
  phone: Telefon
  phone_help: Med mobilnummer får du lenkje til status på SMS.
  role: Kven er du?
  send: Send og varsle vakta
  sending: Sender meldinga …
  unsent: Meldinga er ikkje send
  unsent_words: Ring no. Meldinga ligg på telefonen og blir send når du har nett og ei side her er open.
  unsent_refused: Noko manglar i meldinga.
  unsent_open: Opne ho og send på nytt
  unsent_drop: Eg har ringt. Slett meldinga
  send_now: Send no
  sent_later: Meldinga til Vaktsentralen er send.
  sent_follow: Sjå om vakta har teke ho
  ring_too: Ring også om det er fare for folk eller store verdiar
  afterwards: Oppgi referansen når du ringjer.
  photos: Legg til bilete
  photo_sent: Biletet er motteke.
  photos_refused:
    one: Eitt av bileta dine lét seg ikkje opne, så vakta har ikkje fått det. Ta gjerne eit nytt.
    other: '{count} av bileta dine lét seg ikkje opne, så vakta har ikkje fått dei. Ta gjerne nye.'
  grave_1: Folk i fare, eller mange utan vatn
  grave_2: Vatnet gjer skade no
  grave_3: Det kan vente nokre timar
  grave_4: Det hastar ikkje
  state:
    received: Meldinga er motteken
    unsure: Meldinga er motteken
    taken: Vakta har teke meldinga
    closed: Hendinga er avslutta
  state_words:
    received: Vakta blir ringd opp no.
    unsure: Vi får ikkje sjekka akkurat no om vakta har teke ho. Ring om det hastar.
    taken: Vakta ringjer deg om noko er uklart.
    closed: Ring Vaktsentralen om det ikkje stemmer.
  reported_at: "Motteken {when}."
  taken_at: "Teken {when}."
  follow: Lat sida stå oppe, så ser du når vakta har teke meldinga.
  phone_only: Vi tek imot akutte meldingar på telefon.
  call_number: Ring vakttelefonen
  closed_at: Avslutta {when}.
  notice_afterwards: Utfører du arbeid i samband med hendinga, sender du røyrleggjarmelding etterpå.
severity:
  '1': Kritisk
  '2': Høg
  '3': Middels
  '4': Låg
hazard:
  ice: Is på vegen
  undermining: Undergraving
  traffic: Trafikk
  electricity: Straum
  landslide: Skred
  other: Anna
reporter:
  rorlegger: Røyrleggjar
  entreprenor: Entreprenør
  subscriber: Abonnent
  police_fire: Politi eller brannvesen
  employee: Tilsett
  other: Anna
freeze:
  label: Planlagd nedetid
  active: 'Stengt no: {what}. Opnar igjen {until}. Akutte hendingar blir melde som vanleg.'
  announced: Frå {start} til {until} blir {what} stengt. Utkast kan skrivast heile tida.
  blocks:
    new_cases: innsending av nye saker
    supplements: ettersending i eksisterande saker
  starts_in: Stengjer om @
  ends_in: Opnar om @
  none: Inga nedetid er planlagd.
  state:
    planned: Planlagd
    announced: Varsla
    active: Går føre seg
    ended: Avslutta
    cancelled: Avlyst
