code: SAN
version: 8
order: 2
class: application
topic: connect
lifecycle: decision
title:
  nb: Tilknytning og sanitærabonnement
  nn: Tilknyting og sanitærabonnement
  en: Water and sewer connection
summary:
  nb: Søknad om å knytte en eiendom til vann og avløp, eller endre tilknytningen.
  nn: Søknad om å knyte ein eigedom til vatn og avløp, eller endre tilknytinga.
  en: Application to connect a property to water and sewer, or to change the connection.
for_whom:
  nb: Rørlegger-, entreprenør- og konsulentforetak med ansvarsrett.
  nn: Røyrleggjar-, entreprenør- og konsulentføretak med ansvarsrett.
  en: Plumbing, contracting and consulting firms with responsibility in the building case.
how_long:
  nb: Svar innen {time} fra søknaden er fullstendig. Tilknytningen må være godkjent før igangsetting.
  nn: Svar innan {time} frå søknaden er fullstendig. Tilknytinga må vere godkjend før igangsetjing.
  en: Answer within {time} of a complete application. The connection must be approved before building starts.
professions: [rorlegger, entreprenor, konsulent]
competence: trench_qualifications
manual: /hjelp/tilknytning
deadline: {weeks: =answer_connection_weeks}
appeal_weeks: =appeal_weeks
appeal_body: municipal
letters: [receipt, deficiency, decision]
old_names: [Søknad om sanitærabonnement, Søknad om tilknytning, Sanitærsøknad, Søknad om påkobling]
keywords: [tilkobling, påkobling, stikkledning, nybygg, tilbygg, abonnement, tilknytningsgebyr]
preconditions:
  - nb: Forhåndsuttalelse er gitt der byggesaken krever det.
    nn: Førehandsfråsegn er gitt der byggjesaka krev det.
    en: A preliminary statement has been given where the building case asks for it.
approval:
  - {when: {is_urgent: ["yes"]}, passed: [planned_end], means: work_done}
  - {means: permit_to_build, waits: true}
decision:
  states: [subscription, earlier_case, building_work, building_kind, dwelling_units, pipes, manholes,
    stop_valve, pipe_level, lowest_water_seal, backflow_protection, stormwater_solution,
    stormwater_quantity, sealed_surface]
work:
  orders: [shut_off, turn_on, tapping, connection, inspection, meter, flushing]
  orders_unless:
    tapping: {subscription: [end]}
    connection: {subscription: [end]}
  documentation:
    - {part: trench_photos, unless: {subscription: [end]}}
    - {part: plug_photo, shown_when: {subscription: [end]}}
    - {part: as_built_plan}
    - {part: survey, required: false}
    - {part: pressure_test, required: false}
    - {part: declarations, required: false}
    - {part: deviations, required: false}

steps:
  - block: property

  - key: work
    title: {nb: Tilknytningen, nn: Tilknytinga, en: The connection}
    intro:
      nb: Hva som skal tilknyttes, og hvordan.
      nn: Kva som skal knytast til, og korleis.
      en: What will be connected, and how.
    fields:
      - name: subscription
        type: choice
        required: true
        label: {nb: Søknaden gjelder, nn: Søknaden gjeld, en: The application is for}
        help:
          nb: Er tilknytningen midlertidig, bruker dere «Midlertidig tilknytning».
          nn: Er tilknytinga mellombels, brukar de «Mellombels tilknyting».
          en: For a temporary connection use "Temporary connection".
        choices:
          - {value: new, label: {nb: Ny tilknytning, nn: Ny tilknyting, en: New connection}}
          - {value: change, label: {nb: Endring, nn: Endring, en: Change}}
          - {value: repair, label: {nb: Reparasjon eller fornying, nn: Reparasjon eller fornying, en: Repair or renewal}}
          - {value: supplement, label: {nb: Tillegg til tidligere søknad, nn: Tillegg til tidlegare søknad, en: Addition to an earlier application}}
          - {value: end, leads_to: PLUG, label: {nb: Avslutning, nn: Avslutting, en: Ending}}
      - name: earlier_case
        type: case
        refers_to: decided
        shown_when: {subscription: [supplement]}
        label: {nb: Tidligere sak i portalen, nn: Tidlegare sak i portalen, en: Earlier case in the portal}
        help:
          nb: "Saksnummeret, for eksempel VA-2026-000123. La stå tomt hvis saken er eldre enn portalen."
          nn: "Saksnummeret, til dømes VA-2026-000123. Lat stå tomt om saka er eldre enn portalen."
          en: "The case number, for example VA-2026-000123. Leave empty if the case is older than the portal."
      - name: building_work
        type: choice
        required: true
        shown_when: {subscription: [new, change]}
        label: {nb: Tiltaket er, nn: Tiltaket er, en: The project is}
        help:
          nb: Ved nybygg kreves også bunnledningsplan.
          nn: Ved nybygg blir det også kravd botnleidningsplan.
          en: New buildings also need a plan of pipes under the building.
        choices:
          - {value: new_build, label: {nb: Nybygg, nn: Nybygg, en: New building}}
          - {value: extension, label: {nb: Tilbygg eller ombygging, nn: Tilbygg eller ombygging, en: Extension or conversion}}
          - {value: existing, label: {nb: Eksisterende bygg, nn: Eksisterande bygg, en: Existing building}}
      - block: work
        only: [building_kind, description]
      - block: work
        only: [dwelling_units]
        shown_when: {building_kind: [house, small_houses, apartments, leisure]}
      - name: ended_reason
        type: long_text
        required: true
        max_length: 1000
        shown_when: {subscription: [end]}
        label: {nb: "Hvorfor avsluttes tilknytningen?", nn: "Kvifor blir tilknytinga avslutta?", en: "Why does the connection end?"}
        help:
          nb: Gebyrene stopper først når pluggingen er meldt og godkjent.
          nn: Gebyra stoppar først når plugginga er meld og godkjend.
          en: Fees stop only when the plugging is reported and approved.
      - block: urgency
      - block: dates

  - key: pipes
    title: {nb: Ledningene, nn: Leidningane, en: The pipes}
    intro:
      nb: Hvor ledningene går, og hva de er laget av.
      nn: Kvar leidningane går, og kva dei er laga av.
      en: Where the pipes run, and what they are made of.
    fields:
      - block: route
      - block: pipe_rows
      - name: stop_valve
        type: choice
        required: true
        shown_when: {subscription: [new, change, repair]}
        label: {nb: Utvendig stoppekran, nn: Utvendig stoppekran, en: Outdoor stop valve}
        help:
          nb: Hver eiendom skal kunne stenges uten å stenge for andre.
          nn: Kvar eigedom skal kunne stengjast utan å stengje for andre.
          en: It must be possible to shut off each property alone.
        choices:
          - {value: new, label: {nb: Ny settes ned, nn: Ny blir sett ned, en: A new one is set}}
          - {value: existing, label: {nb: Eksisterende brukes, nn: Eksisterande blir brukt, en: The existing one is used}}
          - {value: none, label: {nb: Finnes ikke, nn: Finst ikkje, en: There is none}}

  - key: drainage
    title: {nb: Høyder og overvann, nn: Høgder og overvatn, en: Levels and stormwater}
    intro:
      nb: Hvordan vannet ledes bort fra eiendommen.
      nn: Korleis vatnet blir leidd bort frå eigedomen.
      en: How water drains from the property.
    fields:
      - name: pipe_level
        type: number
        minimum: -50
        maximum: 2500
        unit: moh.
        label: {nb: Høyde på ledning ved tilknytning, nn: Høgd på leidning ved tilknyting, en: Level of the pipe at the connection}
        help: {nb: "Innvendig bunn, NN2000.", nn: "Innvendig botn, NN2000.", en: "Inside bottom, NN2000."}
      - name: lowest_water_seal
        type: number
        required: true
        minimum: -50
        maximum: 2500
        unit: moh.
        shown_when: {subscription: [new, change]}
        label: {nb: Høyde på laveste vannlås, nn: Høgd på lågaste vasslås, en: Level of the lowest water seal}
        help:
          nb: NN2000. Høyden avgjør om det trengs sikring mot tilbakeslag.
          nn: NN2000. Høgda avgjer om det trengst sikring mot tilbakeslag.
          en: NN2000. It decides whether backflow protection is needed.
      - name: backflow_protection
        type: choice
        required: true
        shown_when: {subscription: [new, change]}
        label: {nb: Sikring mot tilbakeslag, nn: Sikring mot tilbakeslag, en: Protection against backflow}
        help:
          nb: Velg løsningen som er prosjektert.
          nn: Vel løysinga som er prosjektert.
          en: Choose the designed solution.
        choices:
          - {value: not_needed, label: {nb: Trengs ikke, nn: Trengst ikkje, en: Not needed}}
          - {value: valve, label: {nb: Tilbakeslagsventil, nn: Tilbakeslagsventil, en: Backflow valve}}
          - {value: pump, label: {nb: Pumpe, nn: Pumpe, en: Pump}}
      - block: stormwater
        shown_when: {subscription: [new, change]}
        with: {stormwater_quantity: {shown_when: {stormwater_solution: [delayed, direct]}}}
      - name: sealed_surface
        type: number
        required: true
        minimum: 0
        maximum: 1000000
        unit: m²
        shown_when: {subscription: [new, change]}
        label: {nb: Tette flater, nn: Tette flater, en: Sealed surfaces}
        help:
          nb: "Tak, asfalt og belegg. Som utgangspunkt holdes {retention_litres_per_m2} liter per m² tilbake på egen grunn."
          nn: "Tak, asfalt og dekke. Som utgangspunkt blir {retention_litres_per_m2} liter per m² halde att på eigen grunn."
          en: "Roofs, asphalt and paving. As a rule {retention_litres_per_m2} litres per m² are held back on the property."
      - name: drains_connected
        type: yes_no
        required: true
        shown_when: {subscription: [new, change]}
        label: {nb: "Kobles drenering til?", nn: "Blir drenering kopla til?", en: "Are ground drains connected?"}
        help:
          nb: Drensvann skal ikke til spillvannsledningen.
          nn: Drensvatn skal ikkje til spillvassleidningen.
          en: Drain water must not go to the foul sewer.

  - block: parties_step
    fields:
      - block: owner
      - block: subscriber
      - block: firms
      - block: qualification
      - block: responsible
      - block: adk1
        required: true
      - block: building_case
      - block: reference

  - block: attachments_step
    fields:
      - block: attachments
        only: [site_plan]
        required: true
      - block: attachments
        only: [responsibility, implementation_plan]
        required_when: {subscription: [new, change, repair, supplement]}
      - block: attachments
        only: [drain_plan]
        required_when: {building_work: [new_build]}
      - block: attachments
        only: [stormwater_plan]
        required_when: {stormwater_solution: [delayed, direct]}
      - block: declarations
      - block: attachments
        only: [other_attachments]
