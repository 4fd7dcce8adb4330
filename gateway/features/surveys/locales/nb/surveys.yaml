survey:
  title: Sjekk innmålingsfilen
  lead: Velg filen fra den som har målt inn. Vi sier hva som er feil, linje for linje, før dere sender den inn. Filen lagres ikke.
  lead_in_catalogue: Skal dere levere innmåling? Sjekk filen før dere sender den inn.
  heading: Innmåling
  to_case: Til saken
  file: Innmålingsfil
  file_help: SOSI (.sos), KOF (.kof), GMI fra Gemini (.gmi) eller GeoJSON (.geojson, .json), på høyst 8 MB. Filer på opptil 32 MB blir sjekket når dere legger dem ved saken.
  check: Sjekk filen
  check_again: Sjekk en fil til
  fine: Filen kan leses, og formatet er riktig
  wrong: Innmålingen har feil
  then: Rett feilene i programmet filen kommer fra, og sjekk den på nytt.
  lines:
    one: Linje {lines}
    other: Linje {lines}
  and_more: og {count} til
  whole_file: Hele filen
  more:
    one: Det samme gjelder én linje til.
    other: Det samme gjelder {count} linjer til.
  coordinate_system: Koordinatsystem
  no_system: Ikke oppgitt
  points: Målte punkter
  assumed: Filen oppgir ikke koordinatsystem. Vi har antatt {wanted}.
  transformed: Filen er i {found}. Vi har regnet om til {wanted} for kontrollen og kartet. Selve filen er uendret.
  map_is_partial: Kartet viser bare de første 5 000 punktene.
  system:
    utm: EUREF89 UTM sone {zone}
    wgs84_utm: WGS 84 UTM sone {zone}
    ed50_utm: ED50 UTM sone {zone}
    ntm: EUREF89 NTM sone {zone}
    ngo: NGO 1948 akse {zone}
    degrees: lengde- og breddegrader
  object:
    stoppekran: Stoppekran
    hydrant: Hydrant
    sluk: Sluk
    kum: Kum
    utskiller: Utskiller
    pakobling: Påkobling
    gren: Gren
    bend: Bend
    ende: Ende
    utlop: Innløp eller utløp
    overgang: Overgang eller skjøt
    stasjon: Stasjon eller renseanlegg
    basseng: Basseng, tank eller brønn
    tappested: Tappe- eller tømmested
    konstruksjon: Konstruksjon
    foringsvei: Kabel, varerør eller annen føringsvei
    ledning: Ledning
    annet: Annet
  fault:
    too_large: Filen er for stor til at vi kan lese den. Del den i filer på høyst 32 MB.
    too_complex: Filen tar for lang tid å lese. Del den i flere filer.
    not_read: Vi klarte ikke å lese filen. Eksporter den på nytt, eller velg et annet format.
    wrong_format: Innholdet er ikke av den filtypen navnet sier. Eksporter filen på nytt.
    not_json: Her er filen ikke gyldig GeoJSON. Eksporter den på nytt.
    cut_off: Filen stopper for tidlig, så noe kan mangle. Eksporter den på nytt.
    incomplete: Filen viser til objekter som ikke er med. Eksporter hele innmålingen på nytt.
    wrong_charset: Filen er ikke skrevet med tegnsettet den oppgir ({declared}). Da blir Æ, Ø og Å feil. Eksporter den på nytt.
    long_line: Linjen er for lang til å leses.
    no_unit: Filhodet mangler ENHET. Uten den vet ingen hvor punktene ligger.
    bad_number: Koordinatene kan ikke leses. Nord og øst må stå som tall, med punktum foran desimalene.
    no_coordinates: Objektet har ingen koordinater.
    empty: Filen har ingen målte punkter.
    system_missing: Filen sier ikke hvilket koordinatsystem den er i. Det skal være {wanted}.
    system_unknown: 'Vi kjenner ikke koordinatsystemet filen oppgir: {named}. Det skal være {wanted}.'
    system_wrong: Filen er i {found}. Den skal være i {wanted}.
    systems_mixed: Filen oppgir flere ulike koordinatsystemer. Eksporter alt i ett system.
    observations_only: Filen har bare observasjoner, ikke beregnede koordinater. Eksporter den med koordinater (blokk 05).
    no_heights: Ingen av punktene har høyde. Eksporter filen med høyder.
    height_missing: Punktet mangler høyde.
    height_absurd: Høyden kan ikke stemme.
    swapped: Nord og øst er byttet om.
    outside: Punktet ligger ikke i Norge.
    far_away: Punktet ligger mer enn {metres} meter fra eiendommen i saken.
    object_missing: 'Dette er ikke målt inn: {kind}.'
