# Fictional letter data for previews of a utility's wording. Together, a kind's variants use every editable text.
shared:
  dated: &today 2026-03-12T10:15:00+01:00
  number: VA-2026-000123
  type_title: {nb: Rørleggermelding, nn: Røyrleggjarmelding, en: Plumber's notice}
  title: ""
  place: Storgata 14
  firm: {firm_id: sample, name: Fjordby Rør AS, orgnr: "311153056"}
  expected_by: &later 2026-04-03T00:00:00+02:00
  due_at: *later
  appeal_until: *later
  received_at: &earlier 2026-02-10T09:00:00+01:00
  asked_at: *earlier
  # Stands in for what the caseworker writes.
  text: &written "[…]"
  reason: *written
  words: *written
  remark: *written
  conditions: []
  duties: &duties [{label: {nb: Måleren leveres tilbake, nn: Målaren blir levert tilbake, en: The meter is returned}, due_at: *later}]
receipt:
  - {summary: [[{nb: Adresse, nn: Adresse, en: Address}, Storgata 14]]}
  - {summary: [], contact: {code: sentrum, name: Sone Sentrum, email: "", phone: ""}}
  - {summary: [], approval: {meaning: permit_for_period, waits: true}}
  - {summary: [], approval: {meaning: permit_to_build}}
  - {summary: [], approval: {meaning: work_done}}
deficiency:
  - &letter {letter: 1, severity: minor, items: [&item {number: 1, code: other, text: *written}]}
  - {<<: *letter, severity: major, items: [*item, {<<: *item, number: 2}], added_items: [2]}
  - {<<: *letter, added_items: [], enclosures: [kart.pdf]}
interim:
  - {}
  - {expected_by: null, is_appeal: true}
decision:
  - outcome: approved
    legal_basis: *written
    fee: {amount_ore: 240000, vat_percent: 25, vat_ore: 60000, total_ore: 300000}
    permit:
      answers: &answers
        - [{nb: Ledninger, nn: Leidningar, en: Pipes}, {nb: "Vann, 32 mm, PE", nn: "Vatn, 32 mm, PE", en: "Water, 32 mm, PE"}]
      drawings: [[{nb: Situasjonsplan, nn: Situasjonsplan, en: Site plan}, {nb: plan-B.pdf, nn: plan-B.pdf, en: plan-B.pdf}]]
      held_by: [VA-2026-000124]
      documentation: [{nb: Innmåling, nn: Innmåling, en: Survey}]
      optional_documentation: [{nb: Trykkprøving, nn: Trykkprøving, en: Pressure test}]
      start_by: 2029-03-12T23:00:00Z
      duties:
        - [{nb: Måleren leveres tilbake, nn: Målaren blir levert tilbake, en: The meter is returned}, *later, null]
        - [{nb: Årsrapport, nn: Årsrapport, en: Annual report}, *later, 12]
  - {outcome: approved_with_conditions, conditions: [*written], client: {kind: person, name: Kari Kunde},
     permit: {answers: [], documentation: [], conditions_to_document: 1, start_by: null}}
  - {outcome: refused, appeal_body: {nb: Klagenemnda, nn: Klagenemnda, en: The appeals board}}
  - {outcome: approved, permit: &permit {answers: *answers, documentation: [], start_by: null, approval: {meaning: statement}}}
  - {outcome: approved, permit: {<<: *permit, approval: {meaning: registration}}}
  - {outcome: approved, permit: {<<: *permit, approval: {meaning: permit_for_period, valid_until: 2026-09-30}}}
  - {outcome: approved, permit: &done {<<: *permit, conditions_to_document: 1, approval: {meaning: work_done, has_work: true}}}
  - {outcome: dismissed, earlier_decided_at: *earlier}
  - {outcome: approved, corrected: *written, decided_at: *earlier, appeal_anew: false}
appeal:
  - {body: null, letter: *written, view: *written, decided_at: *earlier}
acceptance:
  - {rule: null}
  - {rule: null, permit: {<<: *done, conditions_to_document: 0}}
  - {rule: {rule_id: sample, version: 2, name: Bytte av vannmåler}, completed_on: 2026-03-11}
statement:
  - {conditions: [*written], answers: *answers}
closing:
  - {}
advance_notice:
  - {due_on: 2026-03-26}
repair_order:
  - {due_on: 2026-04-30, legal_basis: *written}
completion:
  - answers: *answers
    effects:
      - &revised {effect: amends, state: applies, at: *earlier, case: {case_id: sample, number: VA-2026-000124},
          type_title: {nb: Reviderte planer, nn: Reviderte planar, en: Revised plans}, answers: *answers}
      - {<<: *revised, effect: holds, state: refused, answers: [], type_title: {nb: Dispensasjon, nn: Dispensasjon, en: Exemption}}
    remark: ""
    summary: &summary
      completed_on: 2026-03-11
      closed_at: *today
      closed_by: Siri Saksbehandler
      items: [{label: {nb: Innmåling, nn: Innmåling, en: Survey}, review: approved}]
      inspection_failed: false
      duties: *duties
  - summary: {<<: *summary, closed_by: "", inspection_failed: true}
    answers: *answers
    deviations: [{aspect: dimension, service: water, permitted: [32], surveyed: [40]}]
firm_decision:
  - {decision: approved}
  - {decision: rejected}
  - {decision: suspended}
  - {decision: lifted}
