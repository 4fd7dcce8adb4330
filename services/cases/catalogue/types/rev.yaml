code: REV
version: 3
order: 101
class: application
topic: running
lifecycle: decision
title: {nb: Reviderte planer, nn: Reviderte planar, en: Revised plans}
summary:
  nb: Planene er endret etter at saken ble godkjent. De må godkjennes på nytt før arbeidet kan fortsette.
  nn: Planane er endra etter at saka vart godkjend. Dei må godkjennast på nytt før arbeidet kan halde fram.
  en: The plans have changed since the case was approved. They must be approved again before the work can go on.
for_whom: {nb: Foretaket som har saken., nn: Føretaket som har saka., en: The firm that has the case.}
how_long: {nb: "Svar innen {time}.", nn: "Svar innan {time}.", en: "Answer within {time}."}
professions: [rorlegger, entreprenor, konsulent]
manual: /hjelp/under-saken
deadline: {weeks: =answer_default_weeks}
appeal_weeks: =appeal_weeks
appeal_body: municipal
letters: [receipt, deficiency, decision]
old_names: [Innsending av reviderte planer, Endring av godkjent søknad]
keywords: [revidert, endring, revisjon, nye tegninger, planendring]
preconditions:
  - nb: Saken er godkjent.
    nn: Saka er godkjend.
    en: The case has been approved.
approval:
  - {means: permit_to_build, waits: true}
decision:
  states: [followed_case, changed_parts, changes]

steps:
  - key: work
    title: {nb: Endringen, nn: Endringa, en: The change}
    intro:
      nb: Hva som er annerledes enn i planene vi godkjente.
      nn: Kva som er annleis enn i planane vi godkjende.
      en: What differs from the plans we approved.
    fields:
      - block: followed_case
        with: {followed_case: {refers_to: approved, effect: amends}}
      - name: changed_parts
        type: choices
        required: true
        label: {nb: "Hva er endret?", nn: "Kva er endra?", en: "What has changed?"}
        help: {nb: Velg alle som gjelder., nn: Vel alle som gjeld., en: Choose all that apply.}
        choices:
          - {value: route, label: {nb: Trasé, nn: Trasé, en: Route}}
          - {value: dimension, label: {nb: Dimensjon eller materiale, nn: Dimensjon eller materiale, en: Dimension or material}}
          - {value: connection, label: {nb: Tilknytningspunkt, nn: Tilknytingspunkt, en: Connection point}}
          - {value: levels, label: {nb: Høyder, nn: Høgder, en: Levels}}
          - {value: stormwater, label: {nb: Overvann, nn: Overvatn, en: Stormwater}}
          - {value: other, label: {nb: Annet, nn: Anna, en: Other}}
      - name: changes
        type: long_text
        required: true
        max_length: 4000
        label: {nb: Beskriv endringen, nn: Skildre endringa, en: Describe the change}
        help: {nb: "Punkt for punkt, med henvisning til tegning.", nn: "Punkt for punkt, med tilvising til teikning.", en: "Item by item, referring to the drawings."}
      - name: change_reason
        type: long_text
        required: true
        max_length: 2000
        label: {nb: "Hvorfor er planene endret?", nn: "Kvifor er planane endra?", en: "Why have the plans changed?"}
        help: {nb: For eksempel forhold i grunnen., nn: Til dømes tilhøve i grunnen., en: For example ground conditions.}
      - name: work_started
        type: yes_no
        required: true
        label: {nb: "Har arbeidet startet?", nn: "Har arbeidet starta?", en: "Has the work started?"}
        help: {nb: Arbeid etter nye planer må vente på svar., nn: Arbeid etter nye planar må vente på svar., en: Work by the new plans must wait for the answer.}
      - block: reference

  - block: attachments_step
    fields:
      - name: revised_plans
        type: attachment
        kind: SITUASJONSPLAN
        required: true
        label: {nb: Reviderte tegninger, nn: Reviderte teikningar, en: Revised drawings}
        help: {nb: "Med revisjonsnummer, dato og endringene markert.", nn: "Med revisjonsnummer, dato og endringane markerte.", en: "With revision number, date and the changes marked."}
      - block: attachments
        only: [stormwater_calculation]
        required_when: {changed_parts: [stormwater]}
      - block: attachments
        only: [other_attachments]
