incidents:
  title: Hendingar
  none: Ingen opne hendingar.
  view:
    apne: Opne
    alle: Alle
  water_off:
    unknown: Innmeldaren veit ikkje om vatnet er stengt.
    'yes': Innmeldaren seier at vatnet er stengt.
    partly: Innmeldaren seier at vatnet er delvis stengt.
    'no': Vatnet er ikkje stengt, ifølgje meldinga.
  taken: Teken {when} av {name}
  paged: Vakta varsla {when}.
  not_paged: Vakta er ikkje varsla enno.
  called_again: Vakta er ringt {count} gonger, sist {when}.
  resolved: Lukka {when} av {name}
  ack: Eg tek ho
  resolve: Lukk hendinga
  note: Kva vart gjort?
  closed: Lukka.
  undo: Angre
  reopen: Opne att
  same_source:
    one: 1 open hending til frå same internettlinje
    other: '{count} opne hendingar til frå same internettlinje'
  resolve_source: Lukk fleire frå same internettlinje
  resolve_source_words: 'Mange kan dele ei internettlinje: naboar i ei blokk, tilsette på ein sjukeheim, kundar hos ein mobiloperatør. Vel berre dei du veit er falske.'
  resolve_source_yes: Lukk dei valde
  resolve_which: Kva for nokre?
  left_off: "Vatnet er framleis stengt"
  outages: Stengt vatn og varsel no
  outage_since: Sidan {when}
  not_announced: Innbyggjarane er ikkje varsla
  outage: {closure: Stengt vatn, advisory: Kokevarsel, flood: Fare for flaum}
  left_off_since: "Vart ståande stengt då hending {reference} vart lukka {when}"
  water_on_confirm: "Ja, vatnet er på"
  water_on_help: "Har hendinga eit hasteoppdrag, blir påsetjinga meld utført, og driftsmeldinga for oppdraget blir oppdatert med ein gong."
  water_on_again: "Vatnet er på att"
incident:
  test: Prøve
  state:
    reported: Meld
    acknowledged: Teken av vakta
    crew_sent: Mannskap på veg
    on_site: Mannskap på staden
    water_off: Vatnet er stengt
    under_repair: Reparasjon går føre seg
    water_on: Vatnet er på
    flushing: Spyling og prøver
    resolved: Lukka
  step:
    send_crew: Mannskapet er på veg
    arrive: Mannskapet er framme
    shut_off: Vatnet er stengt
    start_repair: Reparasjonen er i gang
    turn_on: Vatnet er på att
    flush: Spyler og tek prøver
  did:
    report: Meld
    ring: Vakta ringt
    recording: Innringjaren la att ein beskjed
    photo: Bilete
    photo_refused: Bilete vart ikkje teke imot
    remove_photo: Fjerna eit bilete
    ring_by_lifeline: Vakta ringt av reservealarmen
    ring_next: Bad om ny oppringing
    ask_colleague: Bad ein kollega ta over
    take_over: Tok over etter
    join: Slått saman med
    part: Skild frå
    acknowledge: Tok hendinga
    send_crew: Mannskap sendt
    arrive: Mannskap framme
    shut_off: Vatnet stengt
    start_repair: Reparasjon starta
    turn_on: Vatnet på att
    leave_off: Vatnet blir ståande stengt
    flush: Spyling og prøver
    note: Notat
    tell_public: Driftsmelding publisert
    write_down: Meldinga skriven ned. Før stod det
    describe: Opplysningar endra
    order: Hasteoppdrag registrert
    application: Føretaket er bede om melding med dokumentasjon
    documentation: Føretaket har fått vite kva det må dokumentere
    resolve: Lukka
    reopen: Opna att
  yours: Du har hendinga.
  theirs: '{name} har hendinga.'
  released: Ingen har hendinga. Den som hadde henne, har ikkje lenger tilgang.
  nobody: Ingen har teke hendinga enno.
  now: Kva skjer no?
  other_steps: Andre steg
  call_reporter: Ring innmeldaren
  call_them: Ring {name}
  no_number: Utan telefonnummer
  where: Staden
  listen: Høyr opptaket
  photos: Bilete
  photo_of: "Bilete frå {name}"
  written: Skrive {when}, utan dekning til meldinga kom hit.
  remove_photo: Fjern biletet
  remove_photo_words: Biletet blir sletta for godt. Loggen viser at du fjerna det.
  remove_photo_now: Slett biletet
  log: Logg
  answered: Anropet vart svara på
  not_answered: Anropet vart ikkje svara på
  write: Skriv i loggen
  write_help: Kven du har snakka med, kva som er avtalt, kva mannskapet ser.
  add: Legg til i loggen
  facts: Opplysningar
  change: Endre opplysningar
  severity: Alvor
  streets: Gater det gjeld
  streets_help: Kven er utan vatn, eller har misfarga vatn?
  crew: Mannskap
  firm: Føretak på staden
  firm_help: Namn eller organisasjonsnummer, når eit føretak gjer arbeidet.
  case: Saksnummer
  order: Bestilling
  order_work: Registrer hasteoppdrag for eit føretak
  tell_public: Skriv driftsmelding til innbyggjarane
  notices: Dette les folk
  notice_holds: Gjeld no
  notice_over: Gjeld ikkje lenger
  notice_draft: Ikkje publisert
  still_told: Hendinga er lukka, men driftsmeldinga seier framleis at vatnet er stengt.
  tell_water_back: Meld at vatnet er tilbake
  order_place: Hasteoppdraget og driftsmeldingar held på adressa dei har. Er ho feil, seier du frå til mannskapet, avviser oppdraget og registrerer eit nytt.
  see_order: Sjå bestillinga
  save: Lagre
  water_still_off: Vatnet er framleis stengt. Er det på att?
  water:
    'on': Ja, vatnet er på att
    stays_off: Nei, det skal vere stengt
  what_was_done: Kva vart gjort
  cause: Kva var årsaka?
  cause_was: Årsak
  causes:
    main_break: Brot på hovudleidning
    service_pipe: Lekkasje på stikkleidning
    valve: Feil på kum, ventil eller hydrant
    digging: Graveskade
    frost: Frost
    blockage: Stopp i avløp
    stormwater: Overvatn eller flaum
    pumping: Pumpestasjon eller straumbrot
    nothing_wrong: Fann ingen feil
    false_report: Falsk melding
    other: Anna
    unknown: Ukjend
  choose: Vel
  ring_next: Ring neste på vaktlista no
  ring_again: Ring vakta igjen no
  one_phone: "Ingen andre blir ringde. Legg inn ei bakvakt eller ein reservetelefon:"
  take_over: Ta over hendinga
  take_over_from: Ta over etter {name}
  take_over_words: '{name} får SMS om at du har teke over.'
  asked: '{name} er beden om å ta over, og har ikkje teke over enno.'
  asked_you: Du er beden om å ta over.
  hand_on: Be ein kollega ta over
  hand_on_words: Kollegaen blir ringd no, og får SMS. Du har hendinga til kollegaen tek over.
  colleague: Kollega
  ask: Ring kollegaen
  also_reported: Òg meldt av
  part: Skil frå
  join: Slå saman med ei anna melding
  join_words: Bruk det når fleire melder om det same. Alt blir samla i den hendinga du vel.
  join_with: Hending
  join_now: Slå saman
  nearby_reports: Andre meldingar i nærleiken
  join_nearby: Slå saman med denne hendinga
  unannounced: Innbyggjarane er ikkje varsla om at vatnet er stengt.
  warn_residents: Varsle innbyggjarane
phoned:
  title: Skriv ned ei telefonmelding
  lead: Du har hendinga når du lagrar. Ingen blir ringde.
  name: Kven ringjer?
  role: Rolle
  save: Lagre hendinga
  has_position: Meldinga har ein posisjon, og han følgjer ikkje adressa. Var staden feil, må du òg flytte punktet eller slette koordinatane.
  of_call: Skriv ned kva det gjeld
  correct: Endre meldinga
  correct_words: Det som stod der, blir ståande i loggen. Ingen blir ringde.
shift:
  title: Vaktnotat
  from: Frå {name}, {when}
  write: Avslutt vakta med eit notat
  words: Kva må den neste vite? Notatet står øvst på denne sida til nokon skriv det neste.
  save: Lagre notatet
  earlier: Tidlegare vaktnotat
board:
  title: Vakttavle
  sound: Slå på lyd
  sound_on: Lyden er på
  stale: Sist oppdatert kl. @. Utan samband.
logbook:
  title: Vaktstatistikk
  file: Last ned loggen (CSV)
  column:
    reference: Hending
    place: Stad
    severity: Alvor
    cause: Årsak
    at: Tid
    what: Kva
    by: Kven
    phone: Telefon
    answered: Svar
    report: Melding
    text: Tekst
