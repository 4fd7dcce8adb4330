case_rules:
  title: Reglar for nye saker
  lead: Kven som får ei ny sak, og kva meldingar som blir tekne til etterretning automatisk.
  kind:
    routing: Fordeling av saker
    acceptance: Automatisk behandling av meldingar
  about:
    routing: Den første regelen som passar, gjeld. Passar ingen, går saka til sona der eigedomen ligg. Saker som alt er mottekne, blir ikkje flytte.
    acceptance: Ei ny melding som passar, blir teken til etterretning så snart vedlegga er virussjekka. Ingen saksbehandlar ser på svara eller vedlegga, og brevet seier at det skjedde automatisk.
  new:
    routing: Ny regel for fordeling
    acceptance: Ny regel for automatisk behandling
  none: Ingen reglar.
  name: Namn på regelen
  name_help: Føretaket ser namnet i brevet.
  when: Når gjeld regelen?
  then: Kven får saka?
  type: Sakstype
  any_type: Alle sakstypar
  zones: Eigedomen ligg i
  zones_help: Utan kryss gjeld regelen overalt.
  no_zone: Ingen av sonene
  or: eller
  answers: Svar i skjemaet
  answers_help:
    routing: For kvart spørsmål du kryssar av i, må føretaket ha valt minst eitt av svara. Spørsmål utan kryss tel ikkje.
    acceptance: For kvart spørsmål du kryssar av i, må føretaket ha svart, og berre valt blant svara du har kryssa av. Spørsmål utan kryss tel ikkje.
  answer_yes: Ja
  answer_no: Nei
  to_zone: Til sone
  to_caseworker: Til saksbehandlar
  property_zone: Sona der eigedomen ligg
  zone_default: Den faste saksbehandlaren i sona
  state: Regelen er
  enabled: På
  disabled: Av
  has_fault: Må rettast
  to_fix: Reglar som må rettast
  faulty: Regelen blir ikkje brukt før han er retta.
  dropped_on_save: Spørsmål og svar som ikkje finst lenger, blir fjerna frå regelen når du lagrar. Då kan han passe på fleire saker enn før.
  switch_on: Slå på
  switch_off: Slå av
  edit: Endre
  up: Flytt opp
  down: Flytt ned
  save: Lagre regelen
  delete: Slett regelen
  delete_help: Sakene som regelen er brukt på, viser framleis kva han sa.
  deleted: Regelen er sletta.
  versions: Utgåver
  built_in: Følgde med portalen
  ref: '{name}, utgåve {version}'
  routed_by: Fordelt ved mottak etter regel
  skipped: Regel som passa, men hadde ein feil
  accepted_by: Behandla automatisk etter regel
  pending: Blir behandla automatisk når vedlegga er virussjekka
  blocked: Ikkje behandla automatisk, fordi eit vedlegg vart avvist eller noko endra seg etter innsending
  automatic: Behandla automatisk etter regelen «{name}», utgåve {version}.
field:
  type_missing: Sakstypen finst ikkje.
  type_not_notice: Berre meldingar om arbeid kan behandlast automatisk.
  question_missing: Regelen byggjer på eit spørsmål som skjemaet ikkje har.
  answer_missing: Regelen byggjer på eit svar som ikkje kan veljast i skjemaet.
  zone_missing: Sona finst ikkje.
  caseworker_left: Den som skal få saka, er ikkje saksbehandlar her lenger.
  target_missing: Vel ei sone eller ein saksbehandlar.
  target_not_allowed: Ein regel for automatisk behandling kan ikkje fordele saka.
refusal:
  RuleNotFound: Vi finn ikkje regelen.
documents:
  letter:
    acceptance: Svar på melding
sent_message:
  notice_accepted_automatically: Melding teken til etterretning automatisk
trail:
  kind:
    case_rule: Regel for nye saker
  did:
    case_rule_saved: Regel lagra
    case_rule_reordered: Regel flytt
    case_rule_deleted: Regel sletta
    case_routed_by_rule: Sak fordelt etter regel
audit:
  fact:
    rule: Regel
    version: Utgåve
    enabled: Slått på
    case_type: Sakstype
    zones: Soner
    to_zone: Til sone
    position: Plass i rekkjefølgja
    accepted_by: Teken til etterretning av
  value:
    kind:
      routing: Fordeling av saker
      acceptance: Automatisk behandling
