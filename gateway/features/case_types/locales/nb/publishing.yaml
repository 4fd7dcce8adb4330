field:
  fault_not_yaml: "Teksten kan ikke leses som YAML."
  fault_not_a_mapping: "En sakstype er en liste av nøkler og verdier."
  fault_missing: "Nøkkelen mangler."
  fault_unknown_key: "Nøkkelen finnes ikke. Sjekk stavemåten."
  fault_wrong_value: "Verdien passer ikke her."
  fault_unknown_block: "Det finnes ingen blokk som heter {name}."
  fault_unknown_attachment: "Det finnes ingen vedleggstype som heter {name}."
  fault_unknown_list: "Det finnes ingen liste som heter {name}."
  fault_unknown_number: "Det finnes ikke noe tall som heter {name}."
  fault_stands_twice: "{name} står mer enn én gang."
  fault_language_missing: "Teksten mangler på {language}."
  fault_help_missing: "Feltet mangler hjelpetekst."
  fault_no_earlier_field: "Det er ikke noe felt {field} før dette."
  fault_not_a_decider: "{field} er ikke et valg, så ingenting kan avhenge av det."
  fault_no_values: "Si hvilke verdier av {field} det gjelder."
  fault_impossible_value: "{field} kan aldri være {value}."
  fault_choices_misplaced: "Valgfelt må ha valg, og bare de."
  fault_kind_misplaced: "Vedlegg må ha en vedleggstype, og bare de."
  fault_limits_misplaced: "Grenser og enheter hører til tall, og antall rader til tabeller."
  fault_columns_misplaced: "Tabeller må ha kolonner av enkle felttyper, og bare de."
  fault_column_conditions: "En kolonne kan ikke avhenge av andre svar."
  fault_refers_misplaced: "Sakshenvisninger må si hvor langt saken skal ha kommet, og bare de."
  fault_minimum_over_maximum: "Den minste verdien er større enn den største."
  fault_required_twice: "Feltet er obligatorisk både alltid og av og til."
  fault_no_property: "Skjemaet må ha ett obligatorisk eiendomsfelt, eller en obligatorisk henvisning til en sak."
  fault_no_time_zone: "Tidspunktet mangler tidssone."
  fault_closes_before_opens: "Sakstypen stenger før den åpner."
  fault_appeal_halfway: "Klagefrist og klageinstans hører sammen."
  fault_rule_field: "Feltet {field} finnes ikke, eller passer ikke i denne regelen."
  fault_rule_kind: "Regelen {kind} mangler noe, eller har noe for mye."
  fault_version_reserved: "Numre under {own_from} er for utgaver som følger med produktet."
  fault_version_taken: "Utgave {version} finnes allerede. En utgitt utgave endres aldri."
  fault_version_not_newer: "Nummeret må være høyere enn {last}."
  fault_quick_unknown_field: "Feltet {field} finnes ikke i skjemaet."
  fault_quick_field_type: "Feltet {field} passer ikke på én side. Tabeller og tegninger fylles ut i hele skjemaet."
  fault_quick_hidden: Feltet {field} vises ikke med de forhåndsutfylte svarene. Endre svarene, eller ta ut feltet.
  fault_quick_preset: Det forhåndsutfylte svaret på {field} er ikke gyldig. Eiendommer, saker og vedlegg kan ikke fylles ut på forhånd.
  fault_quick_scan: "Feltet {field} må være av typen text og stå under ask for å kunne leses fra en strekkode."
  fault_quick_scan_into: "Feltet {field} må være et vedlegg som tar imot JPEG-bilder."
  fault_not_utf8: Teksten har feil tegnsett, så æ, ø og å er ødelagt. Lagre filen som UTF-8, og last den opp på nytt.
  fault_role_misplaced: Denne bruken passer ikke til denne typen svar, eller finnes ikke.
  fault_role_without_work: Svaret går til fakturering når saken er ferdig. Sakstypen må derfor være en melding, eller ha arbeid som meldes ferdig.
  fault_role_alone: En avlesning trenger også et spørsmål om nummeret på måleren.
  fault_leads_misplaced: Bare et alternativ i et spørsmål med ett valg kan føre til et skjema, og det må være et annet skjema.
  fault_unknown_type: Sakstypen {name} finnes ikke.
  fault_approval_unreachable: Denne betydningen brukes aldri, fordi en tidligere gjelder for de samme svarene.
  fault_approval_waits: Søkeren må vente på svar på en søknad om tillatelse, men ikke på en uttalelse eller når arbeidet er gjort.
  fault_approval_class: En sakstype av denne arten kan ikke ha denne betydningen.
  fault_approval_without_work: Sakstypen har bestillinger eller sluttdokumentasjon, men ingen godkjenning fører til arbeid.
  fault_repeated_key: Nøkkelen {name} står to ganger på samme nivå. Mangler det en bindestrek foran et nytt felt?
  fault_impossible_date: Datoen eller tidspunktet {name} finnes ikke.
change:
  field_added: "Nytt felt"
  field_removed: "Feltet er fjernet"
  field_moved: "Flyttet til et annet steg"
  type_changed: "Annen type svar"
  now_required: "Må besvares"
  no_longer_required: "Må ikke lenger besvares"
  conditions_changed: "Vises eller kreves i andre tilfeller"
  choices_changed: "Andre valg"
  limits_changed: Andre grenser eller annen enhet
  words_changed: "Annen ledetekst"
  rules_changed: "Andre regler mellom felt"
  terms_changed: "Andre opplysninger om sakstypen"
type_desk:
  not_offered: "Tilbys ikke"
  offered: "Sakstyper dere tar imot"
  offered_help: "Foretakene ser bare disse. Saker som er i gang, går som før."
  title: "Sakstyper"
  lead: "Skjemaene foretakene fyller ut. En ny utgave gjelder nye saker fra tidspunktet du velger. Saker som er i gang, beholder sin."
  next: "Ny utgave"
  version: "Utgave {version}"
  own: "Egen utgave {edition}"
  shipped: "Følger med produktet"
  from: "Gjelder fra {when}"
  old_forms: "Gamle skjemaer"
  old_forms_label: "Adresser og sakstyper"
  old_forms_help: "Ett skjema på hver linje: siste del av den gamle adressen eller navnet, så koden på sakstypen. Lenker til /skjema/ og adressen fører da rett hit."
  save: "Lagre"
  how: "Endre teksten, kontroller den, og publiser når du er fornøyd. Bytter du kode, blir det en ny sakstype."
  format: "Slik skriver du en sakstype"
  source: "Sakstypen som YAML"
  source_help: "La linjen «version» stå: det er et internt nummer. Bokmål er nok; nynorsk og engelsk er valgfritt."
  file: "Eller last opp en fil"
  valid_from: "Gjelder fra"
  valid_from_help: "La stå tomt for å la den gjelde med en gang."
  check: "Kontroller og forhåndsvis"
  publish: "Publiser"
  line: "Linje {line}"
  sound: "Ingen feil"
  not_published: "Dette blir egen utgave {edition}. Den er ikke publisert ennå."
  changes: "Endringer fra utgaven som gjelder nå"
  new_type: "Dette blir en ny sakstype"
  no_changes: "Ingen forskjell fra utgaven som gjelder nå."
  where: "Sted"
  what: "Endring"
  before: "Før"
  after: "Etter"
  preview: "Slik blir skjemaet"
  preview_help: "Alle felt vises, også de som bare kommer fram ved visse svar."
  state:
    current: "Gjelder nå"
    scheduled: "Planlagt"
    earlier: "Tidligere"
  faults:
    one: "Én feil"
    other: "{count} feil"
  drafts:
    one: "Ett utkast er i gang, og den som skriver det, får beskjed når det åpnes."
    other: "{count} utkast er i gang, og de som skriver dem, får beskjed når de åpnes."
newer:
  heading: "Skjemaet har fått en ny utgave"
  words: "Dere begynte på en eldre utgave. Bare ordlyden er endret, så utkastet kan sendes inn som det er."
  must: "Noe annet blir spurt om eller gjelder nå. Ta den nye utgaven i bruk før dere sender inn; alle svar som passer, beholdes."
  dropped: "Disse svarene tømmes, fordi spørsmålet er endret eller fjernet:"
  take: "Ta den nye utgaven i bruk"
timeline:
  renew: "Skjemaet er byttet til en ny utgave"
reason:
  draft_outdated: "Skjemaet har fått en ny utgave som må tas i bruk først."
refusal:
  DraftOutdated: "Skjemaet har fått en ny utgave siden dere begynte. Ta den i bruk, se over svarene og send inn på nytt."
  CaseTypeInvalid: "Sakstypen kan ikke publiseres."
