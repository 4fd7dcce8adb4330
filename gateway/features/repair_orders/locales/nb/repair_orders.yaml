repair:
  new: Varsle om pålegg
  lead: Eieren får først et forhåndsvarsel, med frist til å uttale seg.
  kind: Pålegget gjelder
  kinds:
    leak: Lekkasje
    separation: Separering
    meter: Vannmåler
    separator: Utskiller
    other: Annet
  description: Hva er feil?
  description_help: Teksten står i brevet til eieren.
  respond_by: Frist for å uttale seg
  name: Eierens navn
  link_too: Fyll ut nedenfor hvis eieren også skal få en lenke.
  send_notice: Gi forhåndsvarsel
  incident: Etter hendelse {reference}.
  water_off: Vannet er stengt til feilen er utbedret. Bare vannverket kan sette det på igjen.
  issue: Skriv pålegget
  again: Nytt pålegg med ny frist
  text: Hva skal gjøres, og hvorfor?
  legal_basis: Hjemmel
  repair_by: Frist for utbedring
  send_order: Gi pålegg
  list: Pålegg
  list_ended: Avsluttede pålegg
  none: Ingen pålegg her.
  stage: Status
  due: Frist
  responsible: Ansvarlig
  heading:
    advance_notice: Forhåndsvarsel er gitt
    ordered: Pålegg er gitt
    overdue: Fristen for utbedring er ute
    fulfilled: Pålegget er oppfylt
    revoked: Opphevet og avsluttet
  next:
    advance_notice: En godkjenner kan gi pålegget. Saken står i køen fra fristen er ute.
    ordered: Saken avsluttes når dere godtar rørleggerens melding.
    overdue: Følg opp eieren. En godkjenner kan gi nytt pålegg med ny frist.
    fulfilled: Det åpnes igjen hvis dere angrer godkjenningen av meldingen.
    revoked: Eieren trenger ikke gjøre noe.
  accepted_notice: Godtatt melding {number}
  appeal_body: Klageinstans
  appeal_body_help: Den følger av hjemmelen. Etter forurensningsforskriften kapittel 15A er det Statsforvalteren.
  bodies:
    municipal: Kommunens klagenemnd
    county_governor: Statsforvalteren
  look_up: Finn et pålegg
  look_up_lead: Se hva pålegget krever og når fristen går ut.
  look_up_first: Se hva pålegget krever, og få saksnummer og eiendom fylt ut
  look_up_instead: Er det nummeret på et pålegg? Finn pålegget
  number: Saksnummer på pålegget
  number_help: Står øverst i brevet til eieren.
  address: Adresse
  address_help: Gate og husnummer, eller gårds- og bruksnummer som 164/123.
  show: Vis pålegget
  report: Meld utført arbeid
  shielded: Teksten er skjermet. Be eieren om brevet.
  notice:
    will_fulfil: Når meldingen er godtatt, er pålegget {number} oppfylt.
    already: Pålegget {number} er alt oppfylt av en annen melding.
    fulfils: Pålegget {number} er oppfylt.
    fulfils_none: Meldingen har ikke oppfylt noe pålegg.
    unknown: Saksnummeret passer ikke med noe åpent pålegg på adressen. Sjekk brevet til eieren, og skriv til oss hvis nummeret eller adressen er feil.
    open: Åpne pålegget
stage:
  advance_notice: Forhåndsvarslet
  ordered: Pålegg gitt
  overdue: Frist utløpt
  appealed: Påklaget
  fulfilled: Oppfylt
  revoked: Opphevet
  not_accepted: Avsluttet, ikke godtatt
action:
  issue_repair_order: Gi pålegg
outcome:
  order: Pålegg
reason:
  fulfilled: Pålegget er oppfylt. Angre heller godkjenningen av meldingen.
objections:
  kind:
    order_unknown: Saksnummeret passer ikke med noe åpent pålegg på adressen. Ingen pålegg blir oppfylt
    order_guessed: Saksnummeret er feil eller mangler. Godtar du, oppfylles det eneste pålegget som passer
field:
  order_unknown: Meldingen oppfyller ikke noe pålegg. Be om riktig saksnummer og adresse, eller bekreft.
  order_guessed: Saksnummeret er feil eller mangler. Sjekk at saken viser riktig pålegg, og bekreft.
  order_number_unknown: Vi har ikke noe åpent pålegg med saksnummer {value} på denne adressen. Sjekk brevet til eieren.
  repair_order_not_found: Vi fant ikke noe pålegg med dette saksnummeret på denne adressen. Sjekk brevet til eieren.
