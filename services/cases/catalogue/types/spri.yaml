code: SPRI
version: 5
order: 23
class: application
topic: connect
lifecycle: decision
title:
  nb: Sprinkleranlegg og slokkevann
  nn: Sprinklaranlegg og sløkkjevatn
  en: Sprinklers and fire water
summary:
  nb: Søknad om uttak av slokkevann til sprinkleranlegg eller annet fast slokkeanlegg.
  nn: Søknad om uttak av sløkkjevatn til sprinklaranlegg eller anna fast sløkkjeanlegg.
  en: Application to draw fire water for sprinklers or another fixed installation.
for_whom: {nb: Rørlegger- og konsulentforetak., nn: Røyrleggjar- og konsulentføretak., en: Plumbing and consulting firms.}
how_long: {nb: "Svar innen {time}.", nn: "Svar innan {time}.", en: "Answer within {time}."}
professions: [rorlegger, konsulent]
manual: /hjelp/tilknytning
deadline: {weeks: =answer_connection_weeks}
appeal_weeks: =appeal_weeks
appeal_body: municipal
letters: [receipt, deficiency, decision]
old_names: [Søknad om sprinkleranlegg, Søknad om slokkevann, Tilknytning av sprinkler]
keywords: [sprinkler, slokkevann, brannvann, kapasitet, vanntåke]
preconditions:
  - nb: Kapasiteten i området er avklart med oss.
    nn: Kapasiteten i området er avklart med oss.
    en: The capacity in the area has been clarified with us.
approval:
  - {means: permit_to_build, waits: true}
decision:
  states: [building_kind, premises, housing_demand, business_demand, pressure_demand, duration, tank_volume,
    filling_rate, backflow_category]
work:
  orders: [shut_off, turn_on, tapping, connection, inspection, flushing]
  documentation:
    - {part: as_built_plan}
    - {part: pressure_test}
    - {part: survey, required: false}
    - {part: deviations, required: false}

steps:
  - block: property

  - key: work
    title: {nb: Anlegget, nn: Anlegget, en: The installation}
    intro:
      nb: Hvor mye vann anlegget trenger, og hvordan nettet er sikret.
      nn: Kor mykje vatn anlegget treng, og korleis nettet er sikra.
      en: How much water it needs, and how the network is protected.
    fields:
      - block: work
        only: [building_kind, floor_area]
      - name: premises
        type: choice
        required: true
        label: {nb: Anlegget dekker, nn: Anlegget dekkjer, en: The installation covers}
        help:
          nb: "Største uttak er vanligvis {sprinkler_highest_housing} l/s for bolig og {sprinkler_highest} l/s for næring."
          nn: "Største uttak er vanlegvis {sprinkler_highest_housing} l/s for bustad og {sprinkler_highest} l/s for næring."
          en: "The most one can draw is usually {sprinkler_highest_housing} l/s for housing and {sprinkler_highest} l/s for business."
        choices:
          - {value: housing, label: {nb: Bolig, nn: Bustad, en: Housing}}
          - {value: business, label: {nb: Næring eller offentlig bygg, nn: Næring eller offentleg bygg, en: Business or public building}}
      - name: housing_demand
        type: number
        required: true
        minimum: 0.1
        maximum: 1000
        unit: l/s
        shown_when: {premises: [housing]}
        label: {nb: Vannmengde, nn: Vassmengd, en: Water demand}
        help: {nb: Fra den hydrauliske beregningen., nn: Frå den hydrauliske berekninga., en: From the hydraulic calculation.}
      - name: business_demand
        type: number
        required: true
        minimum: 0.1
        maximum: 1000
        unit: l/s
        shown_when: {premises: [business]}
        label: {nb: Vannmengde, nn: Vassmengd, en: Water demand}
        help: {nb: Fra den hydrauliske beregningen., nn: Frå den hydrauliske berekninga., en: From the hydraulic calculation.}
      - name: pressure_demand
        type: number
        required: true
        minimum: 0.1
        maximum: 20
        unit: bar
        label: {nb: Trykkbehov ved tilknytningen, nn: Trykkbehov ved tilknytinga, en: Pressure needed at the connection}
        help: {nb: Ved største vannmengde., nn: Ved største vassmengd., en: At the highest demand.}
      - name: duration
        type: number
        whole: true
        required: true
        minimum: 10
        maximum: 240
        unit: min
        label: {nb: Varighet, nn: Kor lenge, en: Duration}
        help: {nb: Hvor lenge anlegget skal virke., nn: Kor lenge anlegget skal verke., en: How long the installation must work.}
      - name: has_tank
        type: yes_no
        required: true
        label: {nb: "Har anlegget egen tank?", nn: "Har anlegget eigen tank?", en: "Does it have its own tank?"}
        help: {nb: Da er det fyllingen som belaster nettet., nn: Då er det fyllinga som belastar nettet., en: Then only its filling loads the network.}
      - name: tank_volume
        type: number
        required: true
        minimum: 0.5
        maximum: 5000
        unit: m³
        shown_when: {has_tank: ["yes"]}
        label: {nb: Tankvolum, nn: Tankvolum, en: Tank volume}
        help: {nb: Nyttbart volum., nn: Nyttbart volum., en: Usable volume.}
      - name: filling_rate
        type: number
        minimum: 0.1
        maximum: 1000
        unit: l/s
        shown_when: {has_tank: ["yes"]}
        label: {nb: Vannmengde ved fylling, nn: Vassmengd ved fylling, en: Filling rate}
        help: {nb: Det tanken tar fra nettet., nn: Det tanken tek frå nettet., en: What the tank draws from the network.}
      - name: backflow_category
        type: choice
        required: true
        label: {nb: Sikring mot tilbakestrømning, nn: Sikring mot tilbakestrøyming, en: Backflow protection}
        help:
          nb: Væskekategori etter NS-EN 1717. Tilsetning av skum eller frostvæske krever høyere kategori.
          nn: Væskekategori etter NS-EN 1717. Tilsetjing av skum eller frostvæske krev høgare kategori.
          en: Fluid category of NS-EN 1717. Foam or antifreeze needs a higher category.
        choices: backflow_category
      - block: work
        only: [description]
        with: {description: {label: {nb: Beskrivelse av anlegget, nn: Skildring av anlegget, en: Description of the installation}}}

  - block: parties_step
    fields:
      - block: owner
      - block: firms
      - block: reference

  - block: attachments_step
    fields:
      - name: installation_drawings
        type: attachment
        kind: MALSATT_SKISSE
        required: true
        label: {nb: Tegninger av anlegget, nn: Teikningar av anlegget, en: Drawings of the installation}
        help: {nb: Flytskjema fra stikkledning til sentral., nn: Flytskjema frå stikkleidning til sentral., en: Diagram from the service pipe to the valve room.}
      - name: hydraulic_calculation
        type: attachment
        kind: BEREGNING
        required: true
        label: {nb: Hydraulisk beregning, nn: Hydraulisk berekning, en: Hydraulic calculation}
        help: {nb: Med vannmengde og trykk i tilknytningspunktet., nn: Med vassmengd og trykk i tilknytingspunktet., en: With demand and pressure at the connection.}
      - block: attachments
        only: [site_plan, other_attachments]
rules:
  - kind: at_most
    fields: [housing_demand]
    limit: =sprinkler_highest_housing
    warns: true
    when: {has_tank: ["no"]}
    says:
      nb: "Nettet gir vanligvis ikke mer enn {sprinkler_highest_housing} l/s. Avklar kapasiteten med oss før dere søker."
      nn: "Nettet gir vanlegvis ikkje meir enn {sprinkler_highest_housing} l/s. Avklar kapasiteten med oss før de søkjer."
      en: "The network usually supplies at most {sprinkler_highest_housing} l/s. Clarify the capacity with us before you apply."
  - kind: at_most
    fields: [business_demand]
    limit: =sprinkler_highest
    warns: true
    when: {has_tank: ["no"]}
    says:
      nb: "Nettet gir vanligvis ikke mer enn {sprinkler_highest} l/s. Avklar kapasiteten med oss før dere søker."
      nn: "Nettet gir vanlegvis ikkje meir enn {sprinkler_highest} l/s. Avklar kapasiteten med oss før de søkjer."
      en: "The network usually supplies at most {sprinkler_highest} l/s. Clarify the capacity with us before you apply."
  - kind: at_most
    fields: [filling_rate]
    limit: =sprinkler_highest
    warns: true
    when: {has_tank: ["yes"]}
    says:
      nb: "Nettet gir vanligvis ikke mer enn {sprinkler_highest} l/s. Avklar kapasiteten med oss før dere søker."
      nn: "Nettet gir vanlegvis ikkje meir enn {sprinkler_highest} l/s. Avklar kapasiteten med oss før de søkjer."
      en: "The network usually supplies at most {sprinkler_highest} l/s. Clarify the capacity with us before you apply."
