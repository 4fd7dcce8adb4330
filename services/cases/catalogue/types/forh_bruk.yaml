code: FORH-BRUK
version: 4
order: 12
class: statement
topic: plan
lifecycle: statement
title:
  nb: Forhåndsuttalelse ved bruksendring og nye boenheter
  nn: Førehandsfråsegn ved bruksendring og nye bueiningar
  en: Preliminary statement on change of use and new dwellings
summary:
  nb: Uttalelse når et bygg får ny bruk eller flere boenheter, og belastningen på ledningene endres.
  nn: Fråsegn når eit bygg får ny bruk eller fleire bueiningar, og belastninga på leidningane blir endra.
  en: A statement when a building changes use or gets more dwellings, and the load on the pipes changes.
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
old_names: [Forhåndsuttalelse ved bruksendring, Søknad om ny boenhet]
keywords: [bruksendring, hybel, leilighet, seksjonering, utleie, kjellerleilighet]
decision:
  states: [change, use_before, use_after, units_before, units_after, water_demand, building_case]

steps:
  - block: property

  - key: work
    title: {nb: Endringen, nn: Endringa, en: The change}
    intro:
      nb: Hvordan bygget brukes i dag, og hvordan det skal brukes.
      nn: Korleis bygget blir brukt i dag, og korleis det skal brukast.
      en: How the building is used today, and how it will be used.
    fields:
      - name: change
        type: choices
        required: true
        label: {nb: "Hva endres?", nn: "Kva blir endra?", en: "What changes?"}
        help: {nb: Velg alle som gjelder., nn: Vel alle som gjeld., en: Choose all that apply.}
        choices:
          - {value: use, label: {nb: Bygget får ny bruk, nn: Bygget får ny bruk, en: The building gets a new use}}
          - {value: units, label: {nb: Antall boenheter endres, nn: Talet på bueiningar blir endra, en: The number of dwellings changes}}
          - {value: extension, label: {nb: Bygget utvides, nn: Bygget blir utvida, en: The building is extended}}
      - name: use_before
        type: choice
        required: true
        label: {nb: Bruk i dag, nn: Bruk i dag, en: Use today}
        help: {nb: Slik bygget er godkjent., nn: Slik bygget er godkjent., en: As the building is approved.}
        choices: building_kind
      - name: use_after
        type: choice
        required: true
        shown_when: {change: [use]}
        label: {nb: Ny bruk, nn: Ny bruk, en: New use}
        help: {nb: Slik det søkes om., nn: Slik det blir søkt om., en: As applied for.}
        choices: building_kind
      - name: units_before
        type: number
        whole: true
        required: true
        minimum: 0
        maximum: 10000
        label: {nb: Boenheter i dag, nn: Bueiningar i dag, en: Dwellings today}
        help: {nb: 0 hvis bygget ikke har noen., nn: 0 om bygget ikkje har nokon., en: 0 if there are none.}
      - name: units_after
        type: number
        whole: true
        required: true
        minimum: 0
        maximum: 10000
        label: {nb: Boenheter etter endringen, nn: Bueiningar etter endringa, en: Dwellings after the change}
        help:
          nb: Ta med både gamle og nye.
          nn: Ta med både gamle og nye.
          en: Include both old and new.
      - name: has_meter
        type: yes_no
        required: true
        label: {nb: "Har bygget vannmåler?", nn: "Har bygget vassmålar?", en: "Does the building have a water meter?"}
        help:
          nb: Næringsbygg skal ha måler.
          nn: Næringsbygg skal ha målar.
          en: Business premises must have one.
      - name: meter_number
        type: text
        max_length: 40
        shown_when: {has_meter: ["yes"]}
        label: {nb: Målernummer, nn: Målarnummer, en: Meter number}
        help: {nb: Står på måleren., nn: Står på målaren., en: Shown on the meter.}
      - name: water_demand
        type: number
        minimum: 0
        maximum: 1000
        unit: l/s
        label: {nb: Største vannmengde etter endringen, nn: Største vassmengd etter endringa, en: Highest water demand after the change}
        help:
          nb: Beregnet samtidig forbruk.
          nn: Berekna samtidig forbruk.
          en: Calculated simultaneous demand.
      - name: needs_sprinkler
        type: yes_no
        required: true
        label: {nb: "Skal bygget ha sprinkler?", nn: "Skal bygget ha sprinklar?", en: "Will the building have sprinklers?"}
        help:
          nb: Da må dere også søke om sprinkleranlegg.
          nn: Då må de også søkje om sprinklaranlegg.
          en: You must then also apply for a sprinkler connection.
      - block: work
        only: [description]
        with: {description: {label: {nb: Beskrivelse av endringen, nn: Skildring av endringa, en: Description of the change}}}

  - block: parties_step
    fields:
      - block: owner
      - block: building_case
      - block: reference

  - block: attachments_step
    fields:
      - name: floor_plans
        type: attachment
        kind: SITUASJONSPLAN
        required: true
        label: {nb: Plantegninger før og etter, nn: Planteikningar før og etter, en: Floor plans before and after}
        help:
          nb: Med kjøkken, bad og annet sanitærutstyr.
          nn: Med kjøkken, bad og anna sanitærutstyr.
          en: With kitchens, bathrooms and other sanitary equipment.
      - block: attachments
        only: [pipe_map, other_attachments]
