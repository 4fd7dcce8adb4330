# Validation errors: `field` is generic, and `field_detail` includes the limit.
field:
  other: Verdien kan ikkje brukast.
  no_effect: Dette får ingen verknad her. Ta det bort.
  missing: Dette må fyllast ut.
  critical_waits: Ved kritiske hendingar kan ingen få meir enn 15 minutt på å svare.
  no_file: Vel ei fil.
  required: Dette må fyllast ut.
  unknown_field: Feltet finst ikkje.
  extra_forbidden: Feltet finst ikkje.
  wrong_type: Svaret har feil form.
  too_low: Talet er for lågt.
  too_high: Talet er for høgt.
  too_long: Teksten er for lang.
  too_short: Det er for få.
  too_many: Det er for mange.
  too_few: Det er for få.
  not_a_choice: Vel eitt av alternativa.
  pattern: Dette er ikkje skrive slik det skal. Sjå dømet ved feltet.
  number_invalid: Skriv eit tal.
  number_ambiguous: Meiner du tusen eller desimalar? Skriv tusen utan punktum (1200) og desimalar med komma (1,2).
  whole_number: Skriv eit heilt tal.
  drawing_invalid: 'Skriv eitt punkt per linje, slik: 60.39130, 5.32210. Ei linje har minst to punkt, eit område minst tre.'
  date_invalid: Skriv ein gyldig dato.
  year_out_of_range: Årstalet kan ikkje stemme. Skriv det med fire siffer, til dømes 2027.
  date_in_the_past: Datoen må vere i dag eller seinare.
  ends_too_early: Slutten må kome etter starten, og vere fram i tid.
  already_announced: "Hendinga har alt ei slik melding ({area}). Gjeld dette same området, bør du rette henne i staden."
  ended_everywhere: Heile området har fått melding om at dette er over. Gjeld det likevel i ein del av området, må du publisere eit nytt varsel for den delen.
  ends_whole_area: "Du har endra namnet, men meldinga avsluttar heile området og får namnet {area}. Gjeld ho berre ein del, vel du «Nei, berre ein del» og teiknar han."
  reports_without_position: "Vi veit ikkje kvar desse meldingane er på kartet: {places}. Naboane deira får varsel berre om området dekkjer dei."
  reports_outside: "Desse meldingane ligg utanfor området: {places}. Naboane deira får ikkje varsel."
  drawn_as_part: Du har teikna berre ein del av området. Vel «Nei, berre ein del», eller fjern teikninga.
  named_not_drawn: "Du har lagt {areas} til namnet, men ikkje utvida teikninga. Bebuarane der får varsel berre dersom teikninga dekkjer dei."
  covers_ended_part: "Meldinga tek med ein del der ho er avslutta: {areas}. Publiserer du, gjeld ho der igjen, og bebuarane får nytt varsel. Viss ikkje, tek du delen ut av namnet og teikninga."
  drawn_outside: Teikninga ligg utanfor området som meldinga gjeld. Teikn over den delen der det er over.
  draw_the_part: Teikn berre den delen av området som det gjeld.
  name_the_part: Skriv kva del av området det gjeld.
  over_a_year_ahead: Tidspunktet er meir enn eitt år fram i tid. Sjekk årstalet.
  instant_passed: Vel eit tidspunkt fram i tid, eller lat feltet stå tomt.
  answered_meanwhile: Ein kollega har svara på punktet. Les svaret, og send på nytt om ditt skal stå i staden.
  email_invalid: 'Skriv adressa slik: namn@firma.no'
  email_not_ascii: Vi kan ikkje sende e-post til ei adresse med æ, ø, å eller liknande framfor @. Sjekk adressa.
  orgnr_invalid: Skriv eit gyldig organisasjonsnummer, ni siffer.
  phone_invalid: Skriv eit gyldig telefonnummer.
  mobile_invalid: Skriv eit norsk mobilnummer, åtte siffer.
  mobile_or_email: Oppgi anten mobilnummer eller e-post.
  picture_not_shown: Berre bilete som høyrer til sida, kan visast. Legg biletet til under «Bilete og vedlegg».
  differs_from_announced: Innhaldet er eit anna enn det som vart varsla.
  document_rejected: Fila vart avvist. Fjern ho, og legg ved ei som kan opnast.
  not_taken: '{filename} vart ikkje teken med.'
  media_type_not_allowed: Denne filtypen kan ikkje brukast her. Legg fila under eit anna punkt, eller lagre ho som PDF.
  place_missing: Skriv kvar det er, med adresse, eigedom eller skildring.
  string_too_short: Teksten er for kort.
  string_too_long: Teksten er for lang.
  string_type: Skriv ein tekst.
  string_unicode: Teksten inneheld teikn som ikkje kan brukast.
  string_pattern_mismatch: Dette er ikkje skrive slik det skal. Sjå dømet ved feltet.
  int_type: Skriv eit heilt tal.
  int_parsing: Skriv eit heilt tal.
  int_parsing_size: Talet er for stort.
  int_from_float: Skriv eit heilt tal.
  float_type: Skriv eit tal.
  float_parsing: Skriv eit tal.
  finite_number: Skriv eit tal.
  bool_type: Svar ja eller nei.
  bool_parsing: Svar ja eller nei.
  greater_than: Talet er for lågt.
  greater_than_equal: Talet er for lågt.
  less_than: Talet er for høgt.
  less_than_equal: Talet er for høgt.
  literal_error: Vel eitt av alternativa.
  enum: Vel eitt av alternativa.
  list_type: Her trengst ei liste.
  tuple_type: Her trengst ei liste.
  dict_type: Her trengst eit objekt.
  model_type: Her trengst eit objekt.
  model_attributes_type: Her trengst eit objekt.
  bad_interval: Sluttdatoen kan ikkje vere før startdatoen, og perioden kan vere høgst ti år.
  base64: Innhaldet er ikkje gyldig base64.
  cursor_invalid: Markøren er ugyldig. Bruk verdien frå førre svar uendra, eller start på nytt utan han.
  no_letter: Denne handlinga har ikkje noko brev.
  not_set_up: Du har ikkje sett opp denne metoden. Vel ein annan.
  date_type: Skriv ein gyldig dato.
  date_parsing: Skriv ein gyldig dato. Sjekk årstalet.
  date_from_datetime_parsing: Skriv ein gyldig dato.
  date_from_datetime_inexact: Skriv ein dato utan klokkeslett.
  time_parsing: 'Skriv klokkeslettet slik: 08:00.'
  time_type: 'Skriv klokkeslettet slik: 08:00.'
  datetime_type: Skriv eit gyldig tidspunkt.
  datetime_parsing: Skriv eit gyldig tidspunkt.
  datetime_from_date_parsing: Skriv eit gyldig tidspunkt.
  timezone_aware: Skriv tidspunktet med tidssone.
  json_invalid: Innhaldet er ikkje gyldig JSON.
  none_required: Du har skrive vilkår. Vel «Godkjend med vilkår», eller fjern dei.
  value_error: Verdien kan ikkje brukast.
  union_tag_invalid: Vel eitt av alternativa.
field_detail:
  document_rejected: 'Fjern {filename}. {why}'
  string_too_short: Skriv minst {min_length} teikn.
  string_too_long: Skriv høgst {max_length} teikn.
  too_short: Oppgi minst {min_length}.
  too_long: Høgst {maximum} teikn.
  too_many: Det er plass til høgst {maximum}. Fjern resten.
  too_low: Talet må vere minst {minimum}.
  too_high: Talet kan vere høgst {maximum}.
  greater_than: Talet må vere større enn {gt}.
  greater_than_equal: Talet må vere minst {ge}.
  less_than: Talet må vere mindre enn {lt}.
  less_than_equal: Talet kan vere høgst {le}.
# Specific messages for fields that are often wrong, by field and then by code.
field_of:
  picture:
    string_too_long: Biletet er for stort. Det kan vere på høgst 100 kB.
  email:
    string_pattern_mismatch: 'Skriv adressa slik: namn@firma.no'
  post:
    string_pattern_mismatch: 'Skriv adressa slik: namn@firma.no'
  invoice:
    string_pattern_mismatch: 'Skriv adressa slik: namn@firma.no'
  contact:
    string_pattern_mismatch: 'Skriv adressa slik: namn@firma.no'
  kommunenr:
    pattern: Skriv dei fire sifra i kommunenummeret, til dømes 0301.
    string_pattern_mismatch: Skriv dei fire sifra i kommunenummeret, til dømes 0301.
  slug:
    string_pattern_mismatch: Bruk små bokstavar, tal og bindestrek, til dømes fagdag-8-mars.
  professions:
    missing: Vel minst eitt fagområde.
    too_short: Vel minst eitt fagområde.
  blocks:
    missing: Vel kva som blir stengt.
    too_short: Vel kva som blir stengt.
  items:
    text:
      missing: Skriv kva som manglar.
feed:
  title: Nyhende
  description: Nytt om portalen for entreprenørar og røyrleggjarar
voice:
  danger: 'Fare: {hazards}.'
  severity:
    '1': Kritisk hending
    '2': Høgt alvor
    '3': Hending
    '4': Hending som ikkje hastar
  unknown: Akutt hending. Sjå portalen.
  press: Trykk 1 for å ta hendinga, 2 for å høyre meir eller 3 for å sende ho vidare.
  press_for_next:
    one: "Det har kome {number} melding til. Trykk 1 for å ta denne og høyre den neste, 2 for å høyre meir eller 3 for å sende dei vidare."
    other: "Det har kome {number} meldingar til. Trykk 1 for å ta denne og høyre den neste, 2 for å høyre meir eller 3 for å sende dei vidare."
  more_in_portal: Sjå etter fleire meldingar i portalen.
  number:
    '1': éi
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
    many: meir enn tolv
  acknowledged: Takk. Du har teke hendinga.
  taken_by: "{name} har alt teke hendinga."
  closed: Hendinga er lukka.
  colleague: Ein kollega
  passed_on: Vi ringjer neste på vaktlista.
  reported_by: Meld av {role}.
  reporter: "Meld av {name}, telefon {phone}."
  test: Dette er ei prøve av varslinga. Trykk 1.
  test_heard: Takk. Varslinga verkar.
  notice: Ei melding om drikkevatnet ventar på å bli publisert. Les SMS-en, og publiser meldinga i portalen.
  asked_by: "{name} bed deg ta over ei hending."
  another_key: Den tasten verkar ikkje her.
  not_recorded: Vi fekk ikkje registrert det.
  text_not_recorded: "Vi fekk ikkje registrert svaret. Trykk 1 når vi ringjer, eller logg inn i portalen."
  property: "Gardsnummer {gnr}, bruksnummer {bnr}"
  point: "Posisjon {lat}, {lon}"
  near: "Ved {address}"
sms_blocked_hint: "Har du svart STOP på ein SMS frå oss? Send START til {phone}, og be om ein ny kode."
