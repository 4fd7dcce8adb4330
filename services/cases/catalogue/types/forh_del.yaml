code: FORH-DEL
version: 4
order: 11
class: statement
topic: plan
lifecycle: statement
title:
  nb: Forhåndsuttalelse ved deling av eiendom
  nn: Førehandsfråsegn ved deling av eigedom
  en: Preliminary statement on dividing a property
summary:
  nb: Uttalelse om vann og avløp til nye tomter, før dere søker om å dele eiendommen.
  nn: Fråsegn om vatn og avløp til nye tomter, før de søkjer om å dele eigedomen.
  en: A statement on water and wastewater to new plots, before you apply to divide the property.
for_whom:
  nb: Konsulent-, rørlegger- og entreprenørforetak.
  nn: Konsulent-, røyrleggjar- og entreprenørføretak.
  en: Consulting, plumbing and contracting firms.
how_long: {nb: "Svar innen {time}.", nn: "Svar innan {time}.", en: "Answer within {time}."}
professions: [konsulent, rorlegger, entreprenor]
private: true
manual: /hjelp/forhandsuttalelse
deadline: {weeks: =answer_default_weeks}
letters: [receipt, deficiency, statement]
old_names: [Forhåndsuttalelse ved fradeling, Uttalelse til delingssøknad]
keywords: [fradeling, tomt, parsell, delingssak, arealoverføring]
decision:
  states: [parcels, total_area, supply_plan, building_case]

steps:
  - block: property

  - key: work
    title: {nb: Delingen, nn: Delinga, en: The division}
    intro:
      nb: Hvilke tomter det gjelder, og hva de skal brukes til.
      nn: Kva tomter det gjeld, og kva dei skal brukast til.
      en: Which plots it concerns, and what they will be used for.
    fields:
      - name: parcels
        type: rows
        required: true
        most: 30
        label: {nb: Nye tomter, nn: Nye tomter, en: New plots}
        help:
          nb: Én rad for hver tomt som blir til ved delingen.
          nn: Éi rad for kvar tomt som blir til ved delinga.
          en: One row for each plot the division makes.
        columns:
          - {name: mark, type: text, required: true, max_length: 40, label: {nb: Merket på kartet, nn: Merkt på kartet, en: Mark on the map}}
          - {name: area, type: number, required: true, minimum: 1, maximum: 10000000, unit: m², label: {nb: Areal, nn: Areal, en: Area}}
          - {name: use, type: choice, required: true, label: {nb: Skal brukes til, nn: Skal brukast til, en: Planned use}, choices: building_kind}
          - {name: dwellings, type: number, whole: true, minimum: 0, maximum: 1000, label: {nb: Boenheter, nn: Bueiningar, en: Dwellings}}
      - name: total_area
        type: number
        minimum: 1
        maximum: 100000000
        unit: m²
        label: {nb: Samlet areal som skilles ut, nn: Samla areal som blir skilt ut, en: Total area divided off}
        help:
          nb: Summen av tomtene over. La stå tomt hvis dere ikke kjenner den.
          nn: Summen av tomtene over. Lat stå tomt om de ikkje kjenner han.
          en: The sum of the plots above. Leave empty if unknown.
      - name: existing_connection
        type: yes_no
        required: true
        label: {nb: "Er eiendommen tilknyttet i dag?", nn: "Er eigedomen knytt til i dag?", en: "Is the property connected today?"}
        help:
          nb: Til offentlig eller privat vann eller avløp.
          nn: Til offentleg eller privat vatn eller avløp.
          en: To public or private water or sewer.
      - name: existing_description
        type: long_text
        required: true
        max_length: 1000
        shown_when: {existing_connection: ["yes"]}
        label: {nb: "Hvordan er den tilknyttet?", nn: "Korleis er han knytt til?", en: "How is it connected?"}
        help:
          nb: Hvilke ledninger og kummer, og hvem som eier dem.
          nn: Kva leidningar og kummar, og kven som eig dei.
          en: Which pipes and manholes, and who owns them.
      - name: supply_plan
        type: choice
        required: true
        label: {nb: Planlagt vann og avløp til tomtene, nn: Planlagt vatn og avløp til tomtene, en: Planned water and sewer to the plots}
        help:
          nb: Velg det som gjelder de fleste av tomtene.
          nn: Vel det som gjeld dei fleste av tomtene.
          en: Choose what holds for most of the plots.
        choices:
          - {value: public, label: {nb: Offentlig vann og avløp, nn: Offentleg vatn og avløp, en: Public water and sewer}}
          - {value: public_water, label: {nb: Offentlig vann og privat avløp, nn: Offentleg vatn og privat avløp, en: Public water and private sewer}}
          - {value: private, label: {nb: Privat vann og avløp, nn: Privat vatn og avløp, en: Private water and sewer}}
          - {value: none, label: {nb: Ingen tilknytning, nn: Inga tilknyting, en: No connection}}
      - name: description
        type: long_text
        max_length: 4000
        label: {nb: "Hva ønsker dere svar på?", nn: "Kva ønskjer de svar på?", en: "What do you want answered?"}
        help:
          nb: For eksempel kapasitet, tilknytningspunkt eller rettigheter.
          nn: Til dømes kapasitet, tilknytingspunkt eller rettar.
          en: For example capacity, connection point or rights.

  - block: parties_step
    fields:
      - block: owner
      - block: building_case
      - block: reference

  - block: attachments_step
    fields:
      - name: division_map
        type: attachment
        kind: SITUASJONSPLAN
        required: true
        label: {nb: Kart over delingen, nn: Kart over delinga, en: Map of the division}
        help:
          nb: Med nye grenser, navn på tomtene og eksisterende ledninger.
          nn: Med nye grenser, namn på tomtene og eksisterande leidningar.
          en: With new borders, the marks of the plots and existing pipes.
      - block: attachments
        only: [pipe_map, other_attachments]
rules:
  - kind: sum
    fields: [parcels.area]
    total: total_area
    says:
      nb: Summen av tomtene stemmer ikke med samlet areal.
      nn: Summen av tomtene stemmer ikkje med samla areal.
      en: The plots do not add up to the total area.
