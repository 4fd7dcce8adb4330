field:
  fault_not_yaml: "Teksten kan ikkje lesast som YAML."
  fault_not_a_mapping: "Ein sakstype er ei liste av nøklar og verdiar."
  fault_missing: "Nøkkelen manglar."
  fault_unknown_key: "Nøkkelen finst ikkje. Sjekk skrivemåten."
  fault_wrong_value: "Verdien passar ikkje her."
  fault_unknown_block: "Det finst inga blokk som heiter {name}."
  fault_unknown_attachment: "Det finst ingen vedleggstype som heiter {name}."
  fault_unknown_list: "Det finst inga liste som heiter {name}."
  fault_unknown_number: "Det finst ikkje noko tal som heiter {name}."
  fault_stands_twice: "{name} står meir enn éin gong."
  fault_language_missing: "Teksten manglar på {language}."
  fault_help_missing: "Feltet manglar hjelpetekst."
  fault_no_earlier_field: "Det er ikkje noko felt {field} før dette."
  fault_not_a_decider: "{field} er ikkje eit val, så ingenting kan vere avhengig av det."
  fault_no_values: "Sei kva verdiar av {field} det gjeld."
  fault_impossible_value: "{field} kan aldri vere {value}."
  fault_choices_misplaced: "Valfelt må ha val, og berre dei."
  fault_kind_misplaced: "Vedlegg må ha ein vedleggstype, og berre dei."
  fault_limits_misplaced: "Grenser og einingar høyrer til tal, og talet på rader til tabellar."
  fault_columns_misplaced: "Tabellar må ha kolonnar av enkle felttypar, og berre dei."
  fault_column_conditions: "Ein kolonne kan ikkje vere avhengig av andre svar."
  fault_refers_misplaced: "Sakstilvisingar må seie kor langt saka skal ha kome, og berre dei."
  fault_minimum_over_maximum: "Den minste verdien er større enn den største."
  fault_required_twice: "Feltet er obligatorisk både alltid og av og til."
  fault_no_property: "Skjemaet må ha eitt obligatorisk eigedomsfelt, eller ei obligatorisk tilvising til ei sak."
  fault_no_time_zone: "Tidspunktet manglar tidssone."
  fault_closes_before_opens: "Sakstypen stengjer før han opnar."
  fault_appeal_halfway: "Klagefrist og klageinstans høyrer saman."
  fault_rule_field: "Feltet {field} finst ikkje, eller passar ikkje i denne regelen."
  fault_rule_kind: "Regelen {kind} manglar noko, eller har noko for mykje."
  fault_version_reserved: "Nummer under {own_from} er for utgåver som følgjer med produktet."
  fault_version_taken: "Utgåve {version} finst allereie. Ei utgitt utgåve blir aldri endra."
  fault_version_not_newer: "Nummeret må vere høgare enn {last}."
  fault_quick_unknown_field: "Feltet {field} finst ikkje i skjemaet."
  fault_quick_field_type: "Feltet {field} passar ikkje på éi side. Tabellar og teikningar blir fylte ut i heile skjemaet."
  fault_quick_hidden: Feltet {field} blir ikkje vist med dei førehandsutfylte svara. Endre svara, eller ta ut feltet.
  fault_quick_preset: Det førehandsutfylte svaret på {field} er ikkje gyldig. Eigedomar, saker og vedlegg kan ikkje fyllast ut på førehand.
  fault_quick_scan: "Feltet {field} må vere av typen text og stå under ask for å kunne lesast frå ein strekkode."
  fault_quick_scan_into: "Feltet {field} må vere eit vedlegg som tek imot JPEG-bilete."
  fault_not_utf8: Teksten har feil teiknsett, så æ, ø og å er øydelagde. Lagre fila som UTF-8, og last henne opp på nytt.
  fault_role_misplaced: Denne bruken passar ikkje til denne typen svar, eller finst ikkje.
  fault_role_without_work: Svaret går til fakturering når saka er ferdig. Sakstypen må difor vere ei melding, eller ha arbeid som blir meldt ferdig.
  fault_role_alone: Ei avlesing treng også eit spørsmål om nummeret på målaren.
  fault_leads_misplaced: Berre eit alternativ i eit spørsmål med eitt val kan føre til eit skjema, og det må vere eit anna skjema.
  fault_unknown_type: Sakstypen {name} finst ikkje.
  fault_approval_unreachable: Denne tydinga blir aldri brukt, fordi ei tidlegare gjeld for dei same svara.
  fault_approval_waits: Søkjaren må vente på svar på ein søknad om løyve, men ikkje på ei fråsegn eller når arbeidet er gjort.
  fault_approval_class: Ein sakstype av denne arten kan ikkje ha denne tydinga.
  fault_approval_without_work: Sakstypen har bestillingar eller sluttdokumentasjon, men inga godkjenning fører til arbeid.
  fault_repeated_key: Nøkkelen {name} står to gonger på same nivå. Manglar det ein bindestrek framfor eit nytt felt?
  fault_impossible_date: Datoen eller tidspunktet {name} finst ikkje.
change:
  field_added: "Nytt felt"
  field_removed: "Feltet er fjerna"
  field_moved: "Flytta til eit anna steg"
  type_changed: "Annan type svar"
  now_required: "Må svarast på"
  no_longer_required: "Må ikkje lenger svarast på"
  conditions_changed: "Blir vist eller kravd i andre tilfelle"
  choices_changed: "Andre val"
  limits_changed: Andre grenser eller anna eining
  words_changed: "Annan leietekst"
  rules_changed: "Andre reglar mellom felt"
  terms_changed: "Andre opplysningar om sakstypen"
type_desk:
  not_offered: "Ikkje i bruk"
  offered: "Sakstypar de tek imot"
  offered_help: "Føretaka ser berre desse. Saker som er i gang, går som før."
  title: "Sakstypar"
  lead: "Skjemaa føretaka fyller ut. Ei ny utgåve gjeld nye saker frå tidspunktet du vel. Saker som er i gang, held på si."
  next: "Ny utgåve"
  version: "Utgåve {version}"
  own: "Eiga utgåve {edition}"
  shipped: "Følgjer med produktet"
  from: "Gjeld frå {when}"
  old_forms: "Gamle skjema"
  old_forms_label: "Adresser og sakstypar"
  old_forms_help: "Eitt skjema på kvar linje: siste del av den gamle adressa eller namnet, så koden på sakstypen. Lenkjer til /skjema/ og adressa fører då rett hit."
  save: "Lagre"
  how: "Endre teksten, kontroller han, og publiser når du er nøgd. Byter du kode, blir det ein ny sakstype."
  format: "Slik skriv du ein sakstype"
  source: "Sakstypen som YAML"
  source_help: "La linja «version» stå: det er eit internt nummer. Bokmål er nok; nynorsk og engelsk er valfritt."
  file: "Eller last opp ei fil"
  valid_from: "Gjeld frå"
  valid_from_help: "Lat stå tomt for å la ho gjelde med ein gong."
  check: "Kontroller og førehandsvis"
  publish: "Publiser"
  line: "Linje {line}"
  sound: "Ingen feil"
  not_published: "Dette blir eiga utgåve {edition}. Ho er ikkje publisert enno."
  changes: "Endringar frå utgåva som gjeld no"
  new_type: "Dette blir ein ny sakstype"
  no_changes: "Ingen skilnad frå utgåva som gjeld no."
  where: "Stad"
  what: "Endring"
  before: "Før"
  after: "Etter"
  preview: "Slik blir skjemaet"
  preview_help: "Alle felt blir viste, også dei som berre kjem fram ved visse svar."
  state:
    current: "Gjeld no"
    scheduled: "Planlagd"
    earlier: "Tidlegare"
  faults:
    one: "Éin feil"
    other: "{count} feil"
  drafts:
    one: "Eitt utkast er i gang, og den som skriv det, får beskjed når det blir opna."
    other: "{count} utkast er i gang, og dei som skriv dei, får beskjed når dei blir opna."
newer:
  heading: "Skjemaet har fått ei ny utgåve"
  words: "De byrja på ei eldre utgåve. Berre ordlyden er endra, så utkastet kan sendast inn som det er."
  must: "Det blir spurt om noko anna, eller noko anna gjeld no. Ta den nye utgåva i bruk før de sender inn; alle svar som passar, blir haldne på."
  dropped: "Desse svara blir tømde, fordi spørsmålet er endra eller fjerna:"
  take: "Ta den nye utgåva i bruk"
timeline:
  renew: "Skjemaet er bytt til ei ny utgåve"
reason:
  draft_outdated: "Skjemaet har fått ei ny utgåve som må takast i bruk først."
refusal:
  DraftOutdated: "Skjemaet har fått ei ny utgåve sidan de byrja. Ta ho i bruk, sjå over svara og send inn på nytt."
  CaseTypeInvalid: "Sakstypen kan ikkje publiserast."
