# Validation errors: `field` is generic, and `field_detail` includes the limit.
field:
  other: Verdien kan ikke brukes.
  no_effect: Dette får ingen virkning her. Ta det bort.
  missing: Dette må fylles ut.
  critical_waits: Ved kritiske hendelser kan ingen få mer enn 15 minutter på å svare.
  no_file: Velg en fil.
  required: Dette må fylles ut.
  unknown_field: Feltet finnes ikke.
  extra_forbidden: Feltet finnes ikke.
  wrong_type: Svaret har feil form.
  too_low: Tallet er for lavt.
  too_high: Tallet er for høyt.
  too_long: Teksten er for lang.
  too_short: Det er for få.
  too_many: Det er for mange.
  too_few: Det er for få.
  not_a_choice: Velg et av alternativene.
  pattern: Dette er ikke skrevet slik det skal. Se eksempelet ved feltet.
  number_invalid: Skriv et tall.
  number_ambiguous: Mener du tusener eller desimaler? Skriv tusener uten punktum (1200) og desimaler med komma (1,2).
  whole_number: Skriv et helt tall.
  drawing_invalid: 'Skriv ett punkt per linje, slik: 60.39130, 5.32210. En linje har minst to punkter, et område minst tre.'
  date_invalid: Skriv en gyldig dato.
  year_out_of_range: Årstallet kan ikke stemme. Skriv det med fire siffer, for eksempel 2027.
  date_in_the_past: Datoen må være i dag eller senere.
  ends_too_early: Slutten må komme etter starten, og være fram i tid.
  already_announced: "Hendelsen har allerede en slik melding ({area}). Gjelder dette samme område, bør du rette den i stedet."
  ended_everywhere: Hele området har fått beskjed om at dette er over. Gjelder det likevel i en del av området, må du publisere et nytt varsel for den delen.
  ends_whole_area: "Du har endret navnet, men meldingen avslutter hele området og får navnet {area}. Gjelder den bare en del, velger du «Nei, bare en del» og tegner den."
  reports_without_position: "Vi vet ikke hvor disse meldingene er på kartet: {places}. Naboene deres får varsel bare hvis området dekker dem."
  reports_outside: "Disse meldingene ligger utenfor området: {places}. Naboene deres får ikke varsel."
  drawn_as_part: Du har tegnet bare en del av området. Velg «Nei, bare en del», eller fjern tegningen.
  named_not_drawn: "Du har lagt {areas} til navnet, men ikke utvidet tegningen. Beboerne der får varsel bare hvis tegningen dekker dem."
  covers_ended_part: "Meldingen tar med en del der den er avsluttet: {areas}. Publiserer du, gjelder den der igjen, og beboerne får nytt varsel. Hvis ikke, tar du delen ut av navnet og tegningen."
  drawn_outside: Tegningen ligger utenfor området som meldingen gjelder. Tegn over den delen der det er over.
  draw_the_part: Tegn bare den delen av området som det gjelder.
  name_the_part: Skriv hvilken del av området det gjelder.
  over_a_year_ahead: Tidspunktet er mer enn ett år fram i tid. Sjekk årstallet.
  instant_passed: Velg et tidspunkt fram i tid, eller la feltet stå tomt.
  answered_meanwhile: En kollega har svart på punktet. Les svaret, og send på nytt hvis ditt skal stå i stedet.
  email_invalid: 'Skriv adressen slik: navn@firma.no'
  email_not_ascii: Vi kan ikke sende e-post til en adresse med æ, ø, å eller lignende foran @. Sjekk adressen.
  orgnr_invalid: Skriv et gyldig organisasjonsnummer, ni siffer.
  phone_invalid: Skriv et gyldig telefonnummer.
  mobile_invalid: Skriv et norsk mobilnummer, åtte siffer.
  mobile_or_email: Oppgi enten mobilnummer eller e-post.
  picture_not_shown: Bare bilder som hører til siden, kan vises. Legg bildet til under «Bilder og vedlegg».
  differs_from_announced: Innholdet er et annet enn det som ble varslet.
  document_rejected: Filen ble avvist. Fjern den, og legg ved en som kan åpnes.
  not_taken: '{filename} ble ikke tatt med.'
  media_type_not_allowed: Denne filtypen kan ikke brukes her. Legg filen under et annet punkt, eller lagre den som PDF.
  place_missing: Skriv hvor det er, med adresse, eiendom eller beskrivelse.
  string_too_short: Teksten er for kort.
  string_too_long: Teksten er for lang.
  string_type: Skriv en tekst.
  string_unicode: Teksten inneholder tegn som ikke kan brukes.
  string_pattern_mismatch: Dette er ikke skrevet slik det skal. Se eksempelet ved feltet.
  int_type: Skriv et helt tall.
  int_parsing: Skriv et helt tall.
  int_parsing_size: Tallet er for stort.
  int_from_float: Skriv et helt tall.
  float_type: Skriv et tall.
  float_parsing: Skriv et tall.
  finite_number: Skriv et tall.
  bool_type: Svar ja eller nei.
  bool_parsing: Svar ja eller nei.
  greater_than: Tallet er for lavt.
  greater_than_equal: Tallet er for lavt.
  less_than: Tallet er for høyt.
  less_than_equal: Tallet er for høyt.
  literal_error: Velg et av alternativene.
  enum: Velg et av alternativene.
  list_type: Her kreves en liste.
  tuple_type: Her kreves en liste.
  dict_type: Her kreves et objekt.
  model_type: Her kreves et objekt.
  model_attributes_type: Her kreves et objekt.
  bad_interval: Sluttdatoen kan ikke være før startdatoen, og perioden kan være høyst ti år.
  base64: Innholdet er ikke gyldig base64.
  cursor_invalid: Markøren er ugyldig. Bruk verdien fra forrige svar uendret, eller start på nytt uten den.
  no_letter: Denne handlingen har ikke noe brev.
  not_set_up: Du har ikke satt opp denne metoden. Velg en annen.
  date_type: Skriv en gyldig dato.
  date_parsing: Skriv en gyldig dato. Sjekk årstallet.
  date_from_datetime_parsing: Skriv en gyldig dato.
  date_from_datetime_inexact: Skriv en dato uten klokkeslett.
  time_parsing: 'Skriv klokkeslettet slik: 08:00.'
  time_type: 'Skriv klokkeslettet slik: 08:00.'
  datetime_type: Skriv et gyldig tidspunkt.
  datetime_parsing: Skriv et gyldig tidspunkt.
  datetime_from_date_parsing: Skriv et gyldig tidspunkt.
  timezone_aware: Skriv tidspunktet med tidssone.
  json_invalid: Innholdet er ikke gyldig JSON.
  none_required: Du har skrevet vilkår. Velg «Godkjent med vilkår», eller fjern dem.
  value_error: Verdien kan ikke brukes.
  union_tag_invalid: Velg et av alternativene.
field_detail:
  document_rejected: 'Fjern {filename}. {why}'
  string_too_short: Skriv minst {min_length} tegn.
  string_too_long: Skriv høyst {max_length} tegn.
  too_short: Oppgi minst {min_length}.
  too_long: Høyst {maximum} tegn.
  too_many: Det er plass til høyst {maximum}. Fjern resten.
  too_low: Tallet må være minst {minimum}.
  too_high: Tallet kan være høyst {maximum}.
  greater_than: Tallet må være større enn {gt}.
  greater_than_equal: Tallet må være minst {ge}.
  less_than: Tallet må være mindre enn {lt}.
  less_than_equal: Tallet kan være høyst {le}.
# Specific messages for fields that are often wrong, by field and then by code.
field_of:
  picture:
    string_too_long: Bildet er for stort. Det kan være på høyst 100 kB.
  email:
    string_pattern_mismatch: 'Skriv adressen slik: navn@firma.no'
  post:
    string_pattern_mismatch: 'Skriv adressen slik: navn@firma.no'
  invoice:
    string_pattern_mismatch: 'Skriv adressen slik: navn@firma.no'
  contact:
    string_pattern_mismatch: 'Skriv adressen slik: navn@firma.no'
  kommunenr:
    pattern: Skriv de fire sifrene i kommunenummeret, for eksempel 0301.
    string_pattern_mismatch: Skriv de fire sifrene i kommunenummeret, for eksempel 0301.
  slug:
    string_pattern_mismatch: Bruk små bokstaver, tall og bindestrek, for eksempel fagdag-8-mars.
  professions:
    missing: Velg minst ett fagområde.
    too_short: Velg minst ett fagområde.
  blocks:
    missing: Velg hva som stenges.
    too_short: Velg hva som stenges.
  items:
    text:
      missing: Skriv hva som mangler.
feed:
  title: Nyheter
  description: Nyheter om portalen for entreprenører og rørleggere
voice:
  danger: 'Fare: {hazards}.'
  severity:
    '1': Kritisk hendelse
    '2': Høy alvorlighet
    '3': Hendelse
    '4': Hendelse som ikke haster
  unknown: Akutt hendelse. Se portalen.
  press: Trykk 1 for å ta hendelsen, 2 for å høre mer eller 3 for å sende den videre.
  press_for_next:
    one: "Det er kommet {number} melding til. Trykk 1 for å ta denne og høre den neste, 2 for å høre mer eller 3 for å sende dem videre."
    other: "Det er kommet {number} meldinger til. Trykk 1 for å ta denne og høre den neste, 2 for å høre mer eller 3 for å sende dem videre."
  more_in_portal: Se etter flere meldinger i portalen.
  number:
    '1': én
    '2': to
    '3': tre
    '4': fire
    '5': fem
    '6': seks
    '7': sju
    '8': åtte
    '9': ni
    '10': ti
    '11': elleve
    '12': tolv
    many: mer enn tolv
  acknowledged: Takk. Du har tatt hendelsen.
  taken_by: "{name} har allerede tatt hendelsen."
  closed: Hendelsen er lukket.
  colleague: En kollega
  passed_on: Vi ringer neste på vaktlisten.
  reported_by: Meldt av {role}.
  reporter: "Meldt av {name}, telefon {phone}."
  test: Dette er en prøve av varslingen. Trykk 1.
  test_heard: Takk. Varslingen virker.
  notice: En melding om drikkevannet venter på å bli publisert. Les SMS-en, og publiser meldingen i portalen.
  asked_by: "{name} ber deg ta over en hendelse."
  another_key: Den tasten virker ikke her.
  not_recorded: Vi fikk ikke registrert det.
  text_not_recorded: "Vi fikk ikke registrert svaret. Trykk 1 når vi ringer, eller logg inn i portalen."
  property: "Gårdsnummer {gnr}, bruksnummer {bnr}"
  point: "Posisjon {lat}, {lon}"
  near: "Ved {address}"
sms_blocked_hint: "Har du svart STOP på en SMS fra oss? Send START til {phone}, og be om en ny kode."
