incidents:
  title: Hendelser
  none: Ingen åpne hendelser.
  view:
    apne: Åpne
    alle: Alle
  water_off:
    unknown: Innmelderen vet ikke om vannet er stengt.
    'yes': Innmelderen sier at vannet er stengt.
    partly: Innmelderen sier at vannet er delvis stengt.
    'no': Vannet er ikke stengt, ifølge meldingen.
  taken: Tatt {when} av {name}
  paged: Vakten varslet {when}.
  not_paged: Vakten er ikke varslet ennå.
  called_again: Vakten er ringt {count} ganger, sist {when}.
  resolved: Lukket {when} av {name}
  ack: Jeg tar den
  resolve: Lukk hendelsen
  note: Hva ble gjort?
  closed: Lukket.
  undo: Angre
  reopen: Åpne igjen
  same_source:
    one: 1 åpen hendelse til fra samme internettlinje
    other: '{count} åpne hendelser til fra samme internettlinje'
  resolve_source: Lukk flere fra samme internettlinje
  resolve_source_words: 'Mange kan dele en internettlinje: naboer i en blokk, ansatte på et sykehjem, kunder hos en mobiloperatør. Velg bare dem du vet er falske.'
  resolve_source_yes: Lukk de valgte
  resolve_which: Hvilke?
  left_off: "Vannet er fortsatt stengt"
  outages: Stengt vann og varsler nå
  outage_since: Siden {when}
  not_announced: Innbyggerne er ikke varslet
  outage: {closure: Stengt vann, advisory: Kokevarsel, flood: Fare for flom}
  left_off_since: "Ble stående stengt da hendelse {reference} ble lukket {when}"
  water_on_confirm: "Ja, vannet er på"
  water_on_help: "Har hendelsen et hasteoppdrag, meldes påsettingen utført, og driftsmeldingen for oppdraget oppdateres med en gang."
  water_on_again: "Vannet er på igjen"
incident:
  test: Prøve
  state:
    reported: Meldt
    acknowledged: Tatt av vakten
    crew_sent: Mannskap på vei
    on_site: Mannskap på stedet
    water_off: Vannet er stengt
    under_repair: Reparasjon pågår
    water_on: Vannet er på
    flushing: Spyling og prøver
    resolved: Lukket
  step:
    send_crew: Mannskapet er på vei
    arrive: Mannskapet er framme
    shut_off: Vannet er stengt
    start_repair: Reparasjonen er i gang
    turn_on: Vannet er på igjen
    flush: Spyler og tar prøver
  did:
    report: Meldt
    ring: Vakten ringt
    recording: Innringeren la igjen en beskjed
    photo: Bilde
    photo_refused: Bilde ble ikke tatt imot
    remove_photo: Fjernet et bilde
    ring_by_lifeline: Vakten ringt av reservealarmen
    ring_next: Ba om ny oppringning
    ask_colleague: Ba en kollega ta over
    take_over: Tok over etter
    join: Slått sammen med
    part: Skilt fra
    acknowledge: Tok hendelsen
    send_crew: Mannskap sendt
    arrive: Mannskap framme
    shut_off: Vannet stengt
    start_repair: Reparasjon startet
    turn_on: Vannet på igjen
    leave_off: Vannet blir stående stengt
    flush: Spyling og prøver
    note: Notat
    tell_public: Driftsmelding publisert
    write_down: Meldingen skrevet ned. Før sto det
    describe: Opplysninger endret
    order: Hasteoppdrag registrert
    application: Foretaket er bedt om melding med dokumentasjon
    documentation: Foretaket har fått vite hva det må dokumentere
    resolve: Lukket
    reopen: Åpnet igjen
  yours: Du har hendelsen.
  theirs: '{name} har hendelsen.'
  released: Ingen har hendelsen. Den som hadde den, har ikke lenger tilgang.
  nobody: Ingen har tatt hendelsen ennå.
  now: Hva skjer nå?
  other_steps: Andre steg
  call_reporter: Ring innmelderen
  call_them: Ring {name}
  no_number: Uten telefonnummer
  where: Stedet
  listen: Hør opptaket
  photos: Bilder
  photo_of: "Bilde fra {name}"
  written: Skrevet {when}, uten dekning til meldingen kom hit.
  remove_photo: Fjern bildet
  remove_photo_words: Bildet slettes for godt. Loggen viser at du fjernet det.
  remove_photo_now: Slett bildet
  log: Logg
  answered: Anropet ble besvart
  not_answered: Anropet ble ikke besvart
  write: Skriv i loggen
  write_help: Hvem du har snakket med, hva som er avtalt, hva mannskapet ser.
  add: Legg til i loggen
  facts: Opplysninger
  change: Endre opplysninger
  severity: Alvorlighet
  streets: Berørte gater
  streets_help: Hvem er uten vann, eller har misfarget vann?
  crew: Mannskap
  firm: Foretak på stedet
  firm_help: Navn eller organisasjonsnummer, når et foretak gjør arbeidet.
  case: Saksnummer
  order: Bestilling
  order_work: Registrer hasteoppdrag for et foretak
  tell_public: Skriv driftsmelding til innbyggerne
  notices: Dette leser folk
  notice_holds: Gjelder nå
  notice_over: Gjelder ikke lenger
  notice_draft: Ikke publisert
  still_told: Hendelsen er lukket, men driftsmeldingen sier fortsatt at vannet er stengt.
  tell_water_back: Meld at vannet er tilbake
  order_place: Hasteoppdraget og driftsmeldinger beholder adressen de har. Er den feil, sier du fra til mannskapet, avviser oppdraget og registrerer et nytt.
  see_order: Se bestillingen
  save: Lagre
  water_still_off: Vannet er fortsatt stengt. Er det på igjen?
  water:
    'on': Ja, vannet er på igjen
    stays_off: Nei, det skal være stengt
  what_was_done: Hva ble gjort
  cause: Hva var årsaken?
  cause_was: Årsak
  causes:
    main_break: Brudd på hovedledning
    service_pipe: Lekkasje på stikkledning
    valve: Feil på kum, ventil eller hydrant
    digging: Gravskade
    frost: Frost
    blockage: Stopp i avløp
    stormwater: Overvann eller flom
    pumping: Pumpestasjon eller strømbrudd
    nothing_wrong: Fant ingen feil
    false_report: Falsk melding
    other: Annet
    unknown: Ukjent
  choose: Velg
  ring_next: Ring neste på vaktlisten nå
  ring_again: Ring vakten igjen nå
  one_phone: "Ingen andre blir ringt. Legg inn en bakvakt eller en reservetelefon:"
  take_over: Ta over hendelsen
  take_over_from: Ta over etter {name}
  take_over_words: '{name} får SMS om at du har tatt over.'
  asked: '{name} er bedt om å ta over, og har ikke tatt over ennå.'
  asked_you: Du er bedt om å ta over.
  hand_on: Be en kollega ta over
  hand_on_words: Kollegaen blir ringt nå, og får SMS. Du har hendelsen til kollegaen tar over.
  colleague: Kollega
  ask: Ring kollegaen
  also_reported: Også meldt av
  part: Skill fra
  join: Slå sammen med en annen melding
  join_words: Bruk det når flere melder om det samme. Alt samles i den hendelsen du velger.
  join_with: Hendelse
  join_now: Slå sammen
  nearby_reports: Andre meldinger i nærheten
  join_nearby: Slå sammen med denne hendelsen
  unannounced: Innbyggerne er ikke varslet om at vannet er stengt.
  warn_residents: Varsle innbyggerne
phoned:
  title: Skriv ned en telefonmelding
  lead: Du har hendelsen når du lagrer. Ingen blir ringt.
  name: Hvem ringer?
  role: Rolle
  save: Lagre hendelsen
  has_position: Meldingen har en posisjon, og den følger ikke adressen. Var stedet feil, må du også flytte punktet eller slette koordinatene.
  of_call: Skriv ned hva det gjelder
  correct: Endre meldingen
  correct_words: Det som sto der, blir stående i loggen. Ingen blir ringt.
shift:
  title: Vaktnotat
  from: Fra {name}, {when}
  write: Avslutt vakten med et notat
  words: Hva må den neste vite? Notatet står øverst på denne siden til noen skriver det neste.
  save: Lagre notatet
  earlier: Tidligere vaktnotater
board:
  title: Vakttavle
  sound: Slå på lyd
  sound_on: Lyden er på
  stale: Sist oppdatert kl. @. Uten forbindelse.
logbook:
  title: Vaktstatistikk
  file: Last ned loggen (CSV)
  column:
    reference: Hendelse
    place: Sted
    severity: Alvorlighet
    cause: Årsak
    at: Tid
    what: Hva
    by: Hvem
    phone: Telefon
    answered: Besvart
    report: Melding
    text: Tekst
