as_built:
  title: Innmålinga samanlikna med løyvet
  unavailable: Samanlikninga er ikkje tilgjengeleg no. Vi prøver igjen om litt.
  download: Last ned godkjend innmåling med bilete (ZIP)
  differs: 'Innmålinga vik frå løyvet:'
  differs_then: Ta tilbake fila og lever ei retta, eller forklar avviket i ein merknad. Du kan sende dokumentasjonen likevel.
  see: Sjå avvika
  source: ({file}, linje {line})
  permitted: Tillate {values}.
  surveyed: Innmålt {values}.
  revised_by: Samanlikn med teikningane i sak {number}.
  route_distance: Største avstand er {metres} m. Toleransen er {tolerance} m.
  connection_distance: Tilknytinga ligg {metres} m frå nærmaste ende av teikna trasé. Toleransen er {tolerance} m.
  aspect:
    dimension: Dimensjon
    material: Materiale
    route: Trasé
    connection: Tilknytingspunkt
  outcome:
    match: Stemmer
    difference: Avvik
    not_comparable: Kan ikkje samanliknast
  reason:
    no_survey: Inga lesbar innmåling er levert.
    not_in_permit: Søknaden gir ikkje opp noko å samanlikne med.
    not_surveyed: Dette finst ikkje i innmålinga.
    not_stated: Innmålinga gir ikkje opp dette for alle leidningane.
    not_recognised: Vi kjenner ikkje att verdien.
    inner_diameter: Innmålinga gir opp innvendig diameter, og søknaden utvendig.
    service_unknown: Innmålinga seier ikkje om leidningen er for vatn eller avløp.
    revised: Dette er endra i reviderte planar.
    not_permitted: Søknaden har ingen slik leidning.
    off_route: Ein leidning ligg utanfor teikna trasé.
    route_not_covered: Ein del av teikna trasé har ingen innmålt leidning.
  file:
    unavailable: Ei fil er ikkje tilgjengeleg, og er ikkje samanlikna.
    pending: Fila blir samanlikna når ho er kontrollert.
    format: Berre SOSI, KOF, GMI og GeoJSON kan samanliknast.
    unreadable: Fila kunne ikkje lesast eller stadfestast, og er ikkje samanlikna.
    partly_read: Delar av fila har feil, og er ikkje samanlikna.
  service:
    water: Vatn
    foul: Spillvatn
    storm: Overvatn
    combined: Avløp felles
  material:
    pe: PE
    pvc: PVC
    pp: PP
    copper: kopar
    ductile_iron: duktilt støypejern
    concrete: betong
    other: anna materiale
    grey_iron: grått støypejern
    steel: stål
    grp: GRP
    pex: PEX
