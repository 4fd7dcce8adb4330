survey:
  title: Sjekk innmålingsfila
  lead: Vel fila frå den som har målt inn. Vi seier kva som er feil, linje for linje, før de sender ho inn. Fila blir ikkje lagra.
  lead_in_catalogue: Skal de levere innmåling? Sjekk fila før de sender ho inn.
  heading: Innmåling
  to_case: Til saka
  file: Innmålingsfil
  file_help: SOSI (.sos), KOF (.kof), GMI frå Gemini (.gmi) eller GeoJSON (.geojson, .json), på høgst 8 MB. Filer på opptil 32 MB blir sjekka når de legg dei ved saka.
  check: Sjekk fila
  check_again: Sjekk ei fil til
  fine: Fila kan lesast, og formatet er rett
  wrong: Innmålinga har feil
  then: Rett feila i programmet fila kjem frå, og sjekk ho på nytt.
  lines:
    one: Linje {lines}
    other: Linje {lines}
  and_more: og {count} til
  whole_file: Heile fila
  more:
    one: Det same gjeld éi linje til.
    other: Det same gjeld {count} linjer til.
  coordinate_system: Koordinatsystem
  no_system: Ikkje oppgjeve
  points: Målte punkt
  assumed: Fila oppgir ikkje koordinatsystem. Vi har gått ut frå {wanted}.
  transformed: Fila er i {found}. Vi har rekna om til {wanted} for kontrollen og kartet. Sjølve fila er uendra.
  map_is_partial: Kartet viser berre dei første 5 000 punkta.
  system:
    utm: EUREF89 UTM sone {zone}
    wgs84_utm: WGS 84 UTM sone {zone}
    ed50_utm: ED50 UTM sone {zone}
    ntm: EUREF89 NTM sone {zone}
    ngo: NGO 1948 akse {zone}
    degrees: lengde- og breiddegrader
  object:
    stoppekran: Stoppekran
    hydrant: Hydrant
    sluk: Sluk
    kum: Kum
    utskiller: Utskiljar
    pakobling: Påkopling
    gren: Grein
    bend: Bend
    ende: Ende
    utlop: Innløp eller utløp
    overgang: Overgang eller skøyt
    stasjon: Stasjon eller reinseanlegg
    basseng: Basseng, tank eller brønn
    tappested: Tappe- eller tømmestad
    konstruksjon: Konstruksjon
    foringsvei: Kabel, varerøyr eller annan føringsveg
    ledning: Leidning
    annet: Anna
  fault:
    too_large: Fila er for stor til at vi kan lese ho. Del ho i filer på høgst 32 MB.
    too_complex: Fila tek for lang tid å lese. Del ho i fleire filer.
    not_read: Vi klarte ikkje å lese fila. Eksporter ho på nytt, eller vel eit anna format.
    wrong_format: Innhaldet er ikkje av den filtypen namnet seier. Eksporter fila på nytt.
    not_json: Her er fila ikkje gyldig GeoJSON. Eksporter ho på nytt.
    cut_off: Fila stoppar for tidleg, så noko kan mangle. Eksporter ho på nytt.
    incomplete: Fila viser til objekt som ikkje er med. Eksporter heile innmålinga på nytt.
    wrong_charset: Fila er ikkje skriven med teiknsettet ho oppgjev ({declared}). Då blir Æ, Ø og Å feil. Eksporter ho på nytt.
    long_line: Linja er for lang til å lesast.
    no_unit: Filhovudet manglar ENHET. Utan den veit ingen kvar punkta ligg.
    bad_number: Koordinatane kan ikkje lesast. Nord og aust må stå som tal, med punktum framfor desimalane.
    no_coordinates: Objektet har ingen koordinatar.
    empty: Fila har ingen målte punkt.
    system_missing: Fila seier ikkje kva koordinatsystem ho er i. Det skal vere {wanted}.
    system_unknown: 'Vi kjenner ikkje koordinatsystemet fila oppgjev: {named}. Det skal vere {wanted}.'
    system_wrong: Fila er i {found}. Ho skal vere i {wanted}.
    systems_mixed: Fila oppgir fleire ulike koordinatsystem. Eksporter alt i eitt system.
    observations_only: Fila har berre observasjonar, ikkje utrekna koordinatar. Eksporter ho med koordinatar (blokk 05).
    no_heights: Ingen av punkta har høgd. Eksporter fila med høgder.
    height_missing: Punktet manglar høgd.
    height_absurd: Høgda kan ikkje stemme.
    swapped: Nord og aust er bytte om.
    outside: Punktet ligg ikkje i Noreg.
    far_away: Punktet ligg meir enn {metres} meter frå eigedomen i saka.
    object_missing: 'Dette er ikkje målt inn: {kind}.'
