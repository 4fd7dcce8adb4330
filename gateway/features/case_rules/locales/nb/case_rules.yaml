case_rules:
  title: Regler for nye saker
  lead: Hvem som får en ny sak, og hvilke meldinger som tas til etterretning automatisk.
  kind:
    routing: Fordeling av saker
    acceptance: Automatisk behandling av meldinger
  about:
    routing: Den første regelen som passer, gjelder. Passer ingen, går saken til sonen der eiendommen ligger. Saker som allerede er mottatt, flyttes ikke.
    acceptance: En ny melding som passer, tas til etterretning så snart vedleggene er virussjekket. Ingen saksbehandler ser på svarene eller vedleggene, og brevet sier at det skjedde automatisk.
  new:
    routing: Ny regel for fordeling
    acceptance: Ny regel for automatisk behandling
  none: Ingen regler.
  name: Navn på regelen
  name_help: Foretaket ser navnet i brevet.
  when: Når gjelder regelen?
  then: Hvem får saken?
  type: Sakstype
  any_type: Alle sakstyper
  zones: Eiendommen ligger i
  zones_help: Uten kryss gjelder regelen overalt.
  no_zone: Ingen av sonene
  or: eller
  answers: Svar i skjemaet
  answers_help:
    routing: For hvert spørsmål du krysser av i, må foretaket ha valgt minst ett av svarene. Spørsmål uten kryss teller ikke.
    acceptance: For hvert spørsmål du krysser av i, må foretaket ha svart, og bare valgt blant svarene du har krysset av. Spørsmål uten kryss teller ikke.
  answer_yes: Ja
  answer_no: Nei
  to_zone: Til sone
  to_caseworker: Til saksbehandler
  property_zone: Sonen der eiendommen ligger
  zone_default: Sonens faste saksbehandler
  state: Regelen er
  enabled: På
  disabled: Av
  has_fault: Må rettes
  to_fix: Regler som må rettes
  faulty: Regelen brukes ikke før den er rettet.
  dropped_on_save: Spørsmål og svar som ikke finnes lenger, fjernes fra regelen når du lagrer. Da kan den passe på flere saker enn før.
  switch_on: Slå på
  switch_off: Slå av
  edit: Endre
  up: Flytt opp
  down: Flytt ned
  save: Lagre regelen
  delete: Slett regelen
  delete_help: Sakene som regelen er brukt på, viser fortsatt hva den sa.
  deleted: Regelen er slettet.
  versions: Utgaver
  built_in: Fulgte med portalen
  ref: '{name}, utgave {version}'
  routed_by: Fordelt ved mottak etter regel
  skipped: Regel som passet, men hadde en feil
  accepted_by: Behandlet automatisk etter regel
  pending: Behandles automatisk når vedleggene er virussjekket
  blocked: Ikke behandlet automatisk, fordi et vedlegg ble avvist eller noe endret seg etter innsending
  automatic: Behandlet automatisk etter regelen «{name}», utgave {version}.
field:
  type_missing: Sakstypen finnes ikke.
  type_not_notice: Bare meldinger om arbeid kan behandles automatisk.
  question_missing: Regelen bygger på et spørsmål som skjemaet ikke har.
  answer_missing: Regelen bygger på et svar som ikke kan velges i skjemaet.
  zone_missing: Sonen finnes ikke.
  caseworker_left: Den som skal få saken, er ikke saksbehandler her lenger.
  target_missing: Velg en sone eller en saksbehandler.
  target_not_allowed: En regel for automatisk behandling kan ikke fordele saken.
refusal:
  RuleNotFound: Vi finner ikke regelen.
documents:
  letter:
    acceptance: Svar på melding
sent_message:
  notice_accepted_automatically: Melding tatt til etterretning automatisk
trail:
  kind:
    case_rule: Regel for nye saker
  did:
    case_rule_saved: Regel lagret
    case_rule_reordered: Regel flyttet
    case_rule_deleted: Regel slettet
    case_routed_by_rule: Sak fordelt etter regel
audit:
  fact:
    rule: Regel
    version: Utgave
    enabled: Slått på
    case_type: Sakstype
    zones: Soner
    to_zone: Til sone
    position: Plass i rekkefølgen
    accepted_by: Tatt til etterretning av
  value:
    kind:
      routing: Fordeling av saker
      acceptance: Automatisk behandling
