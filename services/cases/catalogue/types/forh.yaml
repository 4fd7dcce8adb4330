code: FORH
version: 5
order: 3
class: statement
topic: plan
lifecycle: statement
urgent: false
title:
  nb: Forhåndsuttalelse for private VA-anlegg
  nn: Førehandsfråsegn for private VA-anlegg
  en: Preliminary statement on private water and wastewater works
summary:
  nb: Uttalelse om vann, avløp og overvann før dere søker om rammetillatelse eller igangsetting.
  nn: Fråsegn om vatn, avløp og overvatn før de søkjer om rammeløyve eller igangsetjing.
  en: A statement on water, wastewater and stormwater before you apply for a building or start permit.
for_whom:
  nb: Konsulent-, rørlegger- og entreprenørforetak. Privatpersoner bruker skjemaet på nettsidene våre.
  nn: Konsulent-, røyrleggjar- og entreprenørføretak. Privatpersonar bruker skjemaet på nettsidene våre.
  en: Consulting, plumbing and contracting firms. Private persons use the form on our website.
how_long:
  nb: Svar innen {time}.
  nn: Svar innan {time}.
  en: Answer within {time}.
professions: [konsulent, rorlegger, entreprenor]
manual: /hjelp/forhandsuttalelse
deadline: {weeks: =answer_default_weeks}
private: true
letters: [receipt, deficiency, statement]
old_names: [Forhåndsuttalelse, Søknad om forhåndsuttalelse, Søknad om VA-rammeplan]
keywords: [nybygg, rammetillatelse, igangsetting, overvann, byggesak, prosjektering]
preconditions: []
decision:
  states: [stage, building_kind, floor_area, dwelling_units, stormwater_solution, stormwater_quantity,
    deviation_reason, pipe_services, pipe_dimension, building_case]

steps:
  - block: property

  - key: work
    title: {nb: Tiltaket, nn: Tiltaket, en: The project}
    intro:
      nb: Hva som skal bygges, og hvordan det møter ledningsnettet.
      nn: Kva som skal byggjast, og korleis det møter leidningsnettet.
      en: What will be built, and how it meets the network.
    fields:
      - name: stage
        type: choice
        required: true
        label: {nb: Uttalelsen skal brukes til, nn: Fråsegna skal brukast til, en: The statement is for}
        help:
          nb: Ved igangsetting må planene være ferdig prosjektert.
          nn: Ved igangsetjing må planane vere ferdig prosjekterte.
          en: For a start permit the plans must be complete.
        choices:
          - {value: frame, label: {nb: Rammetillatelse, nn: Rammeløyve, en: Building permit (frame)}}
          - {value: start, label: {nb: Igangsettingstillatelse, nn: Igangsetjingsløyve, en: Permit to start}}
      - block: work
        only: [building_kind]
      - name: description
        type: long_text
        required: true
        max_length: 4000
        label: {nb: Beskrivelse av tiltaket, nn: Skildring av tiltaket, en: Description of the project}
        help:
          nb: Hva skal bygges, og hva ønsker dere svar på?
          nn: Kva skal byggjast, og kva ønskjer de svar på?
          en: What will be built, and what do you want answered?
      - block: work
        only: [floor_area]
      - block: work
        only: [dwelling_units]
        shown_when: {building_kind: [house, small_houses, apartments, leisure]}
      - name: distance_public_pipe
        type: number
        required: true
        minimum: 0
        maximum: 10000
        unit: m
        label: {nb: Avstand til offentlig ledning, nn: Avstand til offentleg leidning, en: Distance to public pipe}
        help:
          nb: Korteste avstand fra bygg eller terrenginngrep.
          nn: Kortaste avstand frå bygg eller terrenginngrep.
          en: Shortest distance from building or earthworks.
      - name: distance_tunnel
        type: number
        minimum: 0
        maximum: 10000
        unit: m
        label: {nb: Avstand til VA-tunnel, nn: Avstand til VA-tunnel, en: Distance to water or sewer tunnel}
        help:
          nb: La stå tomt hvis det ikke er tunnel i nærheten.
          nn: Lat stå tomt om det ikkje er tunnel i nærleiken.
          en: Leave empty if there is no tunnel nearby.
      - name: terrain_changed
        type: yes_no
        required: true
        label: {nb: "Endres terrenget over offentlig ledning?", nn: "Blir terrenget over offentleg leidning endra?", en: "Is the ground above a public pipe changed?"}
        help:
          nb: Både fylling og senking teller.
          nn: Både fylling og senking tel.
          en: Both filling and lowering count.
      - name: terrain_description
        type: long_text
        required: true
        max_length: 1000
        shown_when: {terrain_changed: ["yes"]}
        label: {nb: "Hvordan endres terrenget?", nn: "Korleis blir terrenget endra?", en: "How is the ground changed?"}
        help:
          nb: Oppgi høyder før og etter.
          nn: Oppgi høgder før og etter.
          en: State levels before and after.
      - name: lowest_drain_changed
        type: yes_no
        required: true
        label: {nb: "Endres laveste sluk?", nn: "Blir lågaste sluk endra?", en: "Is the lowest drain changed?"}
        help:
          nb: Høyden avgjør om det trengs sikring mot tilbakeslag.
          nn: Høgda avgjer om det trengst sikring mot tilbakeslag.
          en: The level decides whether backflow protection is needed.
      - name: lowest_drain_level
        type: number
        required: true
        minimum: -50
        maximum: 2500
        unit: moh.
        shown_when: {lowest_drain_changed: ["yes"]}
        label: {nb: Kote på laveste sluk, nn: Kote på lågaste sluk, en: Level of the lowest drain}
        help:
          nb: Meter over havet, NN2000.
          nn: Meter over havet, NN2000.
          en: Metres above sea level, NN2000.
      - block: stormwater
      - name: deviates_from_norm
        type: yes_no
        required: true
        label: {nb: "Avviker tiltaket fra VA-normen eller Vannstandard?", nn: "Avvik tiltaket frå VA-norma eller Vannstandard?", en: "Does the project deviate from the VA norm or Vannstandard?"}
        help:
          nb: Også avvik fra sanitærreglementet.
          nn: Også avvik frå sanitærreglementet.
          en: Deviations from the sanitary regulations too.
      - name: deviation_reason
        type: long_text
        required: true
        max_length: 2000
        shown_when: {deviates_from_norm: ["yes"]}
        label: {nb: "Hva avviker, og hvorfor?", nn: "Kva avvik, og kvifor?", en: "What deviates, and why?"}
        help:
          nb: Oppgi bestemmelsen og hva som gjøres i stedet.
          nn: Oppgi føresegna og kva som blir gjort i staden.
          en: State the rule and what is done instead.
      - block: pipes
        required: false

  - key: parties
    title: {nb: Parter, nn: Partar, en: Parties}
    intro:
      nb: Hvem tiltaket gjøres for.
      nn: Kven tiltaket blir gjort for.
      en: For whom the project is done.
    fields:
      - block: owner
      - block: building_case
      - block: reference

  - key: attachments
    title: {nb: Vedlegg, nn: Vedlegg, en: Attachments}
    intro:
      nb: Tegningene vi uttaler oss om.
      nn: Teikningane vi uttaler oss om.
      en: The drawings we are to comment on.
    fields:
      - block: attachments
        only: [site_plan, pipe_map]
        required: true
      - block: attachments
        only: [drain_plan]
        required_when: {stage: [start]}
      - block: attachments
        only: [stormwater_calculation]
        required_when: {stormwater_solution: [delayed, direct]}
      - name: land_declaration
        type: attachment
        kind: ERKLARING_GRUNN
        help:
          nb: Når ledninger krysser annen eiendom.
          nn: Når leidningar kryssar annan eigedom.
          en: When pipes cross another property.
      - name: shared_pipe_declaration
        type: attachment
        kind: ERKLARING_FELLES
        help:
          nb: Når ledningen deles med andre.
          nn: Når leidningen blir delt med andre.
          en: When the pipe is shared.
      - block: attachments
        only: [other_attachments]
