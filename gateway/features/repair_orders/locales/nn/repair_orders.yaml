repair:
  new: Varsle om pålegg
  lead: Eigaren får først eit førehandsvarsel, med frist til å uttale seg.
  kind: Pålegget gjeld
  kinds:
    leak: Lekkasje
    separation: Separering
    meter: Vassmålar
    separator: Utskiljar
    other: Anna
  description: Kva er feil?
  description_help: Teksten står i brevet til eigaren.
  respond_by: Frist for å uttale seg
  name: Namnet på eigaren
  link_too: Fyll ut nedanfor om eigaren også skal få ei lenkje.
  send_notice: Gi førehandsvarsel
  incident: Etter hending {reference}.
  water_off: Vatnet er stengt til feilen er utbetra. Berre vassverket kan setje det på igjen.
  issue: Skriv pålegget
  again: Nytt pålegg med ny frist
  text: Kva skal gjerast, og kvifor?
  legal_basis: Heimel
  repair_by: Frist for utbetring
  send_order: Gi pålegg
  list: Pålegg
  list_ended: Avslutta pålegg
  none: Ingen pålegg her.
  stage: Status
  due: Frist
  responsible: Ansvarleg
  heading:
    advance_notice: Førehandsvarsel er gitt
    ordered: Pålegg er gitt
    overdue: Fristen for utbetring er ute
    fulfilled: Pålegget er oppfylt
    revoked: Oppheva og avslutta
  next:
    advance_notice: Ein godkjennar kan gi pålegget. Saka står i køen frå fristen er ute.
    ordered: Saka blir avslutta når de godtek meldinga frå røyrleggjaren.
    overdue: Følg opp eigaren. Ein godkjennar kan gi nytt pålegg med ny frist.
    fulfilled: Det blir opna igjen om de angrar godkjenninga av meldinga.
    revoked: Eigaren treng ikkje gjere noko.
  accepted_notice: Godteken melding {number}
  appeal_body: Klageinstans
  appeal_body_help: Han følgjer av heimelen. Etter forureiningsforskrifta kapittel 15A er det Statsforvaltaren.
  bodies:
    municipal: Klagenemnda i kommunen
    county_governor: Statsforvaltaren
  look_up: Finn eit pålegg
  look_up_lead: Sjå kva pålegget krev og når fristen går ut.
  look_up_first: Sjå kva pålegget krev, og få saksnummer og eigedom fylte ut
  look_up_instead: Er det nummeret på eit pålegg? Finn pålegget
  number: Saksnummer på pålegget
  number_help: Står øvst i brevet til eigaren.
  address: Adresse
  address_help: Gate og husnummer, eller gards- og bruksnummer som 164/123.
  show: Vis pålegget
  report: Meld utført arbeid
  shielded: Teksten er skjerma. Be eigaren om brevet.
  notice:
    will_fulfil: Når meldinga er godteken, er pålegget {number} oppfylt.
    already: Pålegget {number} er alt oppfylt av ei anna melding.
    fulfils: Pålegget {number} er oppfylt.
    fulfils_none: Meldinga har ikkje oppfylt noko pålegg.
    unknown: Saksnummeret passar ikkje med noko ope pålegg på adressa. Sjekk brevet til eigaren, og skriv til oss om nummeret eller adressa er feil.
    open: Opne pålegget
stage:
  advance_notice: Førehandsvarsla
  ordered: Pålegg gitt
  overdue: Frist ute
  appealed: Påklaga
  fulfilled: Oppfylt
  revoked: Oppheva
  not_accepted: Avslutta, ikkje godteken
action:
  issue_repair_order: Gi pålegg
outcome:
  order: Pålegg
reason:
  fulfilled: Pålegget er oppfylt. Angre heller godkjenninga av meldinga.
objections:
  kind:
    order_unknown: Saksnummeret passar ikkje med noko ope pålegg på adressa. Ingen pålegg blir oppfylte
    order_guessed: Saksnummeret er feil eller manglar. Godtek du, blir det einaste pålegget som passar, oppfylt
field:
  order_unknown: Meldinga oppfyller ikkje noko pålegg. Be om rett saksnummer og adresse, eller stadfest.
  order_guessed: Saksnummeret er feil eller manglar. Sjekk at saka viser rett pålegg, og stadfest.
  order_number_unknown: Vi har ikkje noko ope pålegg med saksnummer {value} på denne adressa. Sjekk brevet til eigaren.
  repair_order_not_found: Vi fann ikkje noko pålegg med dette saksnummeret på denne adressa. Sjekk brevet til eigaren.
