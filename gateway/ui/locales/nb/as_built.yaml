as_built:
  title: Innmålingen sammenlignet med tillatelsen
  unavailable: Sammenligningen er ikke tilgjengelig nå. Vi prøver igjen om litt.
  download: Last ned godkjent innmåling med bilder (ZIP)
  differs: 'Innmålingen avviker fra tillatelsen:'
  differs_then: Ta tilbake filen og lever en rettet, eller forklar avviket i en merknad. Du kan sende dokumentasjonen likevel.
  see: Se avvikene
  source: ({file}, linje {line})
  permitted: Tillatt {values}.
  surveyed: Innmålt {values}.
  revised_by: Sammenlign med tegningene i sak {number}.
  route_distance: Største avstand er {metres} m. Toleransen er {tolerance} m.
  connection_distance: Tilknytningen ligger {metres} m fra nærmeste ende av tegnet trasé. Toleransen er {tolerance} m.
  aspect:
    dimension: Dimensjon
    material: Materiale
    route: Trasé
    connection: Tilknytningspunkt
  outcome:
    match: Stemmer
    difference: Avvik
    not_comparable: Kan ikke sammenlignes
  reason:
    no_survey: Ingen lesbar innmåling er levert.
    not_in_permit: Søknaden oppgir ikke noe å sammenligne med.
    not_surveyed: Dette finnes ikke i innmålingen.
    not_stated: Innmålingen oppgir ikke dette for alle ledningene.
    not_recognised: Vi kjenner ikke igjen verdien.
    inner_diameter: Innmålingen oppgir innvendig diameter, og søknaden utvendig.
    service_unknown: Innmålingen sier ikke om ledningen er for vann eller avløp.
    revised: Dette er endret i reviderte planer.
    not_permitted: Søknaden har ingen slik ledning.
    off_route: En ledning ligger utenfor tegnet trasé.
    route_not_covered: En del av tegnet trasé har ingen innmålt ledning.
  file:
    unavailable: En fil er ikke tilgjengelig, og er ikke sammenlignet.
    pending: Filen sammenlignes når den er kontrollert.
    format: Bare SOSI, KOF, GMI og GeoJSON kan sammenlignes.
    unreadable: Filen kunne ikke leses eller stedfestes, og er ikke sammenlignet.
    partly_read: Deler av filen har feil, og er ikke sammenlignet.
  service:
    water: Vann
    foul: Spillvann
    storm: Overvann
    combined: Avløp felles
  material:
    pe: PE
    pvc: PVC
    pp: PP
    copper: kobber
    ductile_iron: duktilt støpejern
    concrete: betong
    other: annet materiale
    grey_iron: grått støpejern
    steel: stål
    grp: GRP
    pex: PEX
