code: HOVED
version: 8
order: 90
class: application
topic: mains
lifecycle: decision
title:
  nb: Opparbeiding og omlegging av hovedledninger
  nn: Opparbeiding og omlegging av hovudleidningar
  en: Building and rerouting of mains
summary:
  nb: Søknad om vann- og avløpsledninger som kommunen skal overta til drift og vedlikehold.
  nn: Søknad om vass- og avløpsleidningar som kommunen skal overta til drift og vedlikehald.
  en: Application for water and sewer mains that the municipality will take over.
for_whom:
  nb: Konsulentforetak, og entreprenører som søker for tiltakshaver.
  nn: Konsulentføretak, og entreprenørar som søkjer for tiltakshavar.
  en: Consulting firms, and contractors who apply for a client.
how_long:
  nb: Svar innen {time} fra planene er komplette.
  nn: Svar innan {time} frå planane er komplette.
  en: Answer within {time} of complete plans.
professions: [konsulent, entreprenor]
competence: trench_qualifications
manual: /hjelp/hovedledninger
deadline: {weeks: =answer_mains_weeks}
appeal_weeks: =appeal_weeks
appeal_body: municipal
letters: [receipt, deficiency, decision]
old_names: [Søknad om opparbeiding av hovedledninger, Søknad om teknisk plan VA, Detaljplan VA]
keywords: [utbygging, utbyggingsavtale, overtakelse, detaljplan, rammeplan, kommunalteknisk plan]
preconditions:
  - nb: VA-rammeplanen er godkjent der reguleringsplanen krever det.
    nn: VA-rammeplanen er godkjend der reguleringsplanen krev det.
    en: The water and sewer framework plan is approved where the zoning plan asks for one.
approval:
  - when: {stage: [frame]}
    means: statement
    note:
      nb: Arbeidet kan ikke starte før detaljplanene er godkjent. Send dem som en ny søknad.
      nn: Arbeidet kan ikkje starte før detaljplanane er godkjende. Send dei som ein ny søknad.
      en: Work may not start until the detailed plans are approved. Send them as a new application.
  - {means: permit_to_build, waits: true}
decision:
  states: [stage, work_kind, pipes, manholes, total_length, hydrants, deviation_reason]
work:
  orders: [shut_off, turn_on, tapping, connection, inspection, meter, flushing]
  documentation_weeks: 4
  documentation:
    - {part: as_built_plan}
    - {part: survey}
    - {part: manhole_cards}
    - {part: pipe_inspection, shown_when: {pipes.service: [foul, storm, combined]}}
    - {part: pressure_test, shown_when: {pipes.service: [water]}}
    - {part: tightness_test, shown_when: {pipes.service: [foul, storm, combined]}}
    - {part: disinfection, shown_when: {pipes.service: [water]}}
    - {part: operating_manual, shown_when: {work_kind: [pumping, retention]}}
    - {part: quality_records}
    - {part: declarations, required: false}
    - {part: deviations, required: false}

steps:
  - block: property

  - key: work
    title: {nb: Anlegget, nn: Anlegget, en: The works}
    intro:
      nb: Hva som skal bygges, og hva kommunen skal overta.
      nn: Kva som skal byggjast, og kva kommunen skal overta.
      en: What will be built, and what the municipality will take over.
    fields:
      - name: stage
        type: choice
        required: true
        label: {nb: Søknaden gjelder, nn: Søknaden gjeld, en: The application is for}
        help:
          nb: Ved rammetillatelse uttaler vi oss om hovedtrekkene. Arbeidet kan ikke starte før detaljplanene er godkjent.
          nn: Ved rammeløyve uttaler vi oss om hovudtrekka. Arbeidet kan ikkje starte før detaljplanane er godkjende.
          en: For a frame permit we comment on the outline. Work may not start before detailed plans are approved.
        choices:
          - {value: frame, label: {nb: Uttalelse til rammetillatelse, nn: Fråsegn til rammeløyve, en: Comment for a frame permit}}
          - {value: details, label: {nb: Detaljplaner og komplett søknad, nn: Detaljplanar og komplett søknad, en: Detailed plans and complete application}}
      - name: work_kind
        type: choices
        required: true
        label: {nb: "Hva skal gjøres?", nn: "Kva skal gjerast?", en: "What will be done?"}
        help: {nb: Velg alle som gjelder., nn: Vel alle som gjeld., en: Choose all that apply.}
        choices:
          - {value: new, label: {nb: Nye hovedledninger, nn: Nye hovudleidningar, en: New mains}}
          - {value: rerouting, label: {nb: Omlegging av eksisterende, nn: Omlegging av eksisterande, en: Rerouting of existing mains}}
          - {value: pumping, label: {nb: Pumpestasjon, nn: Pumpestasjon, en: Pumping station}}
          - {value: retention, label: {nb: Fordrøyningsanlegg, nn: Fordrøyingsanlegg, en: Retention works}}
      - block: work
        only: [description]
      - block: route
      - block: pipe_rows
      - name: total_length
        type: number
        required: true
        minimum: 1
        maximum: 100000
        unit: m
        label: {nb: Samlet lengde som overtas, nn: Samla lengd som blir overteken, en: Total length taken over}
        help:
          nb: Summen av lengdene over, når alle er oppgitt.
          nn: Summen av lengdene over, når alle er oppgitte.
          en: The sum of the lengths above, when all are stated.
      - name: hydrants
        type: number
        whole: true
        required: true
        minimum: 0
        maximum: 500
        label: {nb: Brannhydranter og brannventiler, nn: Brannhydrantar og brannventilar, en: Hydrants and fire valves}
        help: {nb: 0 hvis ingen., nn: 0 om ingen., en: 0 if there are none.}
      - name: framework_plan
        type: yes_no
        required: true
        label: {nb: "Finnes det en godkjent VA-rammeplan?", nn: "Finst det ein godkjend VA-rammeplan?", en: "Is there an approved framework plan?"}
        help:
          nb: Reguleringsplanen sier om den kreves.
          nn: Reguleringsplanen seier om han blir kravd.
          en: The zoning plan says whether it is required.
      - name: framework_plan_case
        type: text
        required: true
        max_length: 60
        shown_when: {framework_plan: ["yes"]}
        label: {nb: Saksnummer for rammeplanen, nn: Saksnummer for rammeplanen, en: Case number of the framework plan}
        help: {nb: Slik det står i godkjenningen., nn: Slik det står i godkjenninga., en: As in the approval.}
      - block: dates
        required: true
      - name: takeover_date
        type: date
        label: {nb: Ønsket overtakelse, nn: Ønskt overtaking, en: Wanted takeover}
        help:
          nb: Når dere ønsker at kommunen overtar anlegget.
          nn: Når de ønskjer at kommunen overtek anlegget.
          en: When you would like the municipality to take over the works.
      - name: deviates_from_norm
        type: yes_no
        required: true
        label: {nb: "Avviker planene fra VA-normen eller Vannstandard?", nn: "Avvik planane frå VA-norma eller Vannstandard?", en: "Do the plans deviate from the VA norm or Vannstandard?"}
        help:
          nb: Hvert avvik må begrunnes.
          nn: Kvart avvik må grunngivast.
          en: Each deviation needs a reason.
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

  - block: parties_step
    fields:
      - block: owner
      - block: firms
      - block: qualification
        shown_when: {stage: [details]}
      - block: responsible
        shown_when: {stage: [details]}
        with:
          responsible_name: {required: false, help: {nb: Ettersendes når entreprenøren er valgt., nn: Blir ettersend når entreprenøren er vald., en: Sent later when the contractor has been chosen.}}
      - block: adk1
        shown_when: {stage: [details]}
      - block: building_case
      - block: reference

  - block: attachments_step
    fields:
      - block: attachments
        only: [site_plan, pipe_map]
        required: true
      - name: profiles
        type: attachment
        kind: MALSATT_SKISSE
        required_when: {stage: [details]}
        label: {nb: Lengdeprofiler og grøftesnitt, nn: Lengdeprofil og grøftesnitt, en: Longitudinal profiles and trench sections}
        help:
          nb: Med fall, høyder, dimensjoner og kryssende ledninger.
          nn: Med fall, høgder, dimensjonar og kryssande leidningar.
          en: With falls, levels, dimensions and crossing pipes.
      - name: manhole_drawings
        type: attachment
        kind: KUMKORT
        required_when: {stage: [details]}
        label: {nb: Kumtegninger, nn: Kumteikningar, en: Manhole drawings}
        help:
          nb: Én tegning for hver vannkum, typetegninger for andre.
          nn: Éi teikning for kvar vasskum, typeteikningar for andre.
          en: One drawing for each water manhole, typical drawings for others.
      - block: attachments
        only: [stormwater_plan]
        required_when: {work_kind: [retention]}
      - name: hydraulic_calculation
        type: attachment
        kind: BEREGNING
        required_when: {stage: [details]}
        label: {nb: Hydrauliske beregninger, nn: Hydrauliske berekningar, en: Hydraulic calculations}
        help:
          nb: Kapasitet, slokkevann og selvrensing.
          nn: Kapasitet, sløkkjevatn og sjølvreinsing.
          en: Capacity, fire water and self-cleansing.
      - name: land_declaration
        type: attachment
        kind: ERKLARING_GRUNN
        help:
          nb: Når ledninger ligger på annen eiendom.
          nn: Når leidningar ligg på annan eigedom.
          en: When pipes lie on other property.
      - block: attachments
        only: [other_attachments]
rules:
  - kind: sum
    fields: [pipes.length]
    total: total_length
    says:
      nb: Lengdene i tabellen stemmer ikke med samlet lengde.
      nn: Lengdene i tabellen stemmer ikkje med samla lengd.
      en: The lengths in the table do not add up to the total.
  - kind: order
    fields: [planned_end, takeover_date]
    says:
      nb: Kommunen kan ikke overta anlegget før det er ferdig.
      nn: Kommunen kan ikkje overta anlegget før det er ferdig.
      en: The works cannot be taken over before they are finished.
