code: PASL-FETT
version: 6
order: 4
class: application
topic: discharge
lifecycle: decision
urgent: false
title:
  nb: Påslipp av fettholdig avløpsvann
  nn: Påslepp av feitthaldig avløpsvatn
  en: Discharge of greasy wastewater
summary:
  nb: Søknad om tillatelse til påslipp fra virksomhet med fettutskiller, ny, endret eller registrert i ettertid.
  nn: Søknad om løyve til påslepp frå verksemd med feittutskiljar, ny, endra eller registrert i ettertid.
  en: Application for a permit to discharge from a business with a grease separator, new, changed or registered afterwards.
for_whom:
  nb: Rørlegger-, entreprenør- og konsulentforetak, på vegne av virksomheten som slipper på.
  nn: Røyrleggjar-, entreprenør- og konsulentføretak, på vegner av verksemda som slepper på.
  en: Plumbing, contracting and consulting firms, on behalf of the business that discharges.
how_long:
  nb: Svar innen {time} fra søknaden er fullstendig. Påslippet kan ikke starte før tillatelsen er gitt.
  nn: Svar innan {time} frå søknaden er fullstendig. Påsleppet kan ikkje starte før løyvet er gitt.
  en: Answer within {time} of a complete application. Discharge may not start before the permit is given.
professions: [rorlegger, entreprenor, konsulent]
manual: /hjelp/paslipp-fett
deadline: {weeks: =answer_discharge_weeks}
appeal_weeks: =appeal_weeks
# Discharge to the public sewer is decided under the pollution regulations, chapter 15.
appeal_body: county_governor
letters: [receipt, deficiency, decision]
old_names: [Søknad om påslipp av fettholdig avløpsvann, Søknad om fettutskiller]
keywords: [fettutskiller, restaurant, kjøkken, frityr, kantine, påslipp]
preconditions:
  - nb: Fettutskilleren er dimensjonert etter NS-EN 1825, både etter antall måltider og etter utstyr.
    nn: Feittutskiljaren er dimensjonert etter NS-EN 1825, både etter talet på måltid og etter utstyr.
    en: The separator is sized by NS-EN 1825, both by number of meals and by equipment.
  - nb: Virksomheten har eller inngår avtale om tømming.
    nn: Verksemda har eller inngår avtale om tømming.
    en: The business has, or will make, an agreement on emptying.
approval:
  - {when: {application_kind: [registered]}, means: registration}
  - {when: {change_kind: [size]}, means: permit_to_build, waits: true}
  - {when: {application_kind: [changed]}, means: registration, waits: true}
  - {means: permit_to_build, waits: true}
decision:
  states: [application_kind, change_kind, followed_case,
    kitchen_kind, kitchen_kind_other, meals_per_day, placement,
    separator_make, separator_size, grease_volume, water_volume, daily_discharge, temperature, ph, cod]
work:
  orders: [shut_off, turn_on, connection, inspection]
  documentation:
    - {part: as_built_plan}
    - {part: separator_papers}
    - {part: emptying_agreement}
    - {part: trench_photos, required: false}
    - {part: deviations, required: false}
  duties:
    - {duty: emptying_agreement, due_weeks: 4, shown_when: {application_kind: [registered], emptying_agreement: ["no"]}}
    - {duty: separator_report, due_months: 12, every_months: 12}

steps:
  - block: property

  - key: work
    title: {nb: Utskilleren, nn: Utskiljaren, en: The separator}
    intro:
      nb: Hva som slippes på, og hvordan det renses.
      nn: Kva som blir sleppt på, og korleis det blir reinsa.
      en: What is discharged, and how it is treated.
    fields:
      - block: separator
        only: [application_kind, change_kind, followed_case]
      - name: kitchen_kind
        type: choice
        required: true
        label: {nb: Type kjøkken eller virksomhet, nn: Type kjøkken eller verksemd, en: Kind of kitchen or business}
        help:
          nb: Velg det som ligner mest.
          nn: Vel det som liknar mest.
          en: Choose the nearest.
        choices:
          - {value: restaurant, label: {nb: Restaurant eller kafé, nn: Restaurant eller kafé, en: Restaurant or café}}
          - {value: canteen, label: {nb: Kantine, nn: Kantine, en: Canteen}}
          - {value: hotel, label: {nb: Hotell, nn: Hotell, en: Hotel}}
          - {value: fast_food, label: {nb: Gatekjøkken, nn: Gatekjøkken, en: Fast food}}
          - {value: institution, label: {nb: Institusjon, nn: Institusjon, en: Institution}}
          - {value: bakery, label: {nb: Bakeri, nn: Bakeri, en: Bakery}}
          - {value: butcher, label: {nb: Slakteri eller kjøttforedling, nn: Slakteri eller kjøtforedling, en: Meat processing}}
          - {value: fish, label: {nb: Fiskeforedling, nn: Fiskeforedling, en: Fish processing}}
          - {value: other, label: {nb: Annet, nn: Anna, en: Other}}
      - name: kitchen_kind_other
        type: text
        required: true
        max_length: 200
        shown_when: {kitchen_kind: [other]}
        label: {nb: "Hva slags virksomhet?", nn: "Kva slags verksemd?", en: "What kind of business?"}
        help:
          nb: Kort beskrivelse.
          nn: Kort skildring.
          en: A short description.
      - name: meals_per_day
        type: number
        whole: true
        required: true
        minimum: 0
        maximum: 100000
        label: {nb: Varme måltider per dag, nn: Varme måltid per dag, en: Hot meals a day}
        help:
          nb: Høyeste antall på en vanlig dag.
          nn: Høgste tal på ein vanleg dag.
          en: The highest number on an ordinary day.
      - name: equipment
        type: long_text
        required: true
        max_length: 2000
        label: {nb: Utstyr tilknyttet utskilleren, nn: Utstyr knytt til utskiljaren, en: Equipment connected to the separator}
        help:
          nb: Antall kummer, oppvaskmaskiner, kokegryter, frityr og sluk.
          nn: Tal på kummar, oppvaskmaskinar, kokegryter, frityr og sluk.
          en: Number of sinks, dishwashers, boiling pans, fryers and floor drains.
      - name: has_fryer
        type: yes_no
        required: true
        label: {nb: "Brukes frityr?", nn: "Blir det brukt frityr?", en: "Is a deep fryer used?"}
        help:
          nb: Brukt frityrolje skal leveres, ikke slippes på.
          nn: Brukt frityrolje skal leverast, ikkje sleppast på.
          en: Used frying oil must be handed in, never discharged.
      - name: placement
        type: choice
        required: true
        label: {nb: Plassering, nn: Plassering, en: Placement}
        help:
          nb: Utvendig krever kart i målestokk 1:500, innvendig krever planskisse.
          nn: Utvendig krev kart i målestokk 1:500, innvendig krev planskisse.
          en: Outside needs a map at 1:500, inside a plan sketch.
        choices:
          - {value: outside, label: {nb: Utvendig, nn: Utvendig, en: Outside}}
          - {value: inside, label: {nb: Innvendig, nn: Innvendig, en: Inside}}
      - block: separator
        only: [separator_make, separator_size]
      - name: grease_volume
        type: number
        required: true
        minimum: 1
        maximum: 100000
        unit: liter
        label: {nb: Fettvolum, nn: Feittvolum, en: Grease volume}
        help:
          nb: Volumet utskilleren kan holde av fett.
          nn: Volumet utskiljaren kan halde av feitt.
          en: How much grease the separator holds.
      - name: water_volume
        type: number
        required: true
        minimum: 1
        maximum: 1000000
        unit: liter
        label: {nb: Vannvolum, nn: Vassvolum, en: Water volume}
        help:
          nb: Samlet volum i utskilleren.
          nn: Samla volum i utskiljaren.
          en: Total volume of the separator.
      - name: daily_discharge
        type: number
        required: true
        minimum: 0
        maximum: 10000
        unit: m³/døgn
        label: {nb: Avløpsmengde, nn: Avløpsmengd, en: Discharge}
        help:
          nb: Høyeste mengde på et døgn.
          nn: Høgste mengd på eit døgn.
          en: The highest quantity in a day.
      - name: temperature
        type: number
        minimum: 0
        maximum: 100
        unit: °C
        label: {nb: Temperatur på avløpsvannet, nn: Temperatur på avløpsvatnet, en: Temperature of the wastewater}
        help:
          nb: Høyeste temperatur ut av virksomheten.
          nn: Høgste temperatur ut av verksemda.
          en: The highest temperature leaving the business.
      - name: ph
        type: number
        minimum: 0
        maximum: 14
        label: {nb: pH-verdi, nn: pH-verdi, en: pH}
        help:
          nb: Målt eller beregnet.
          nn: Målt eller berekna.
          en: Measured or calculated.
      - name: cod
        type: number
        minimum: 0
        maximum: 1000000
        unit: mg/l
        label: {nb: KOF (kjemisk oksygenforbruk), nn: KOF (kjemisk oksygenforbruk), en: COD (chemical oxygen demand)}
        help:
          nb: Oppgis hvis det er målt.
          nn: Oppgi om det er målt.
          en: State it if measured.
      - name: opening_hours
        type: text
        max_length: 300
        label: {nb: Åpningstider, nn: Opningstider, en: Opening hours}
        help:
          nb: Når virksomheten er i drift. Brukes når vi planlegger tilsyn.
          nn: Når verksemda er i drift. Blir brukt når vi planlegg tilsyn.
          en: When the business operates. Used to plan inspections.

  - key: parties
    title: {nb: Parter, nn: Partar, en: Parties}
    intro:
      nb: Tillatelsen gis til virksomheten. Rørleggeren svarer for anlegget.
      nn: Løyvet blir gitt til verksemda. Røyrleggjaren svarer for anlegget.
      en: The permit is given to the business. The plumber answers for the installation.
    fields:
      - block: business
      - block: reference

  - key: attachments
    title: {nb: Vedlegg, nn: Vedlegg, en: Attachments}
    intro:
      nb: Avtaler som ikke er inngått ennå, kan ettersendes.
      nn: Avtalar som ikkje er inngått enno, kan ettersendast.
      en: Agreements not yet made may be sent later.
    fields:
      - name: separator_fdv
        type: attachment
        kind: FDV
        required: true
        label: {nb: FDV for fettutskilleren, nn: FDV for feittutskiljaren, en: Maintenance documentation of the separator}
        help:
          nb: Med tegning, volum og drift.
          nn: Med teikning, volum og drift.
          en: With drawing, volumes and operation.
      - name: sampling_fdv
        type: attachment
        kind: FDV
        required: true
        label: {nb: FDV for prøvetakingskummen, nn: FDV for prøvetakingskummen, en: Maintenance documentation of the sampling manhole}
        help:
          nb: Med diameter og dybder.
          nn: Med diameter og djupner.
          en: With diameter and depths.
      - name: sizing_meals
        type: attachment
        kind: BEREGNING
        required: true
        label: {nb: Dimensjonering etter måltider, nn: Dimensjonering etter måltid, en: Sizing by meals}
        help:
          nb: Etter NS-EN 1825-2.
          nn: Etter NS-EN 1825-2.
          en: By NS-EN 1825-2.
      - name: sizing_equipment
        type: attachment
        kind: BEREGNING
        required: true
        label: {nb: Dimensjonering etter utstyr, nn: Dimensjonering etter utstyr, en: Sizing by equipment}
        help:
          nb: Etter NS-EN 1825-2.
          nn: Etter NS-EN 1825-2.
          en: By NS-EN 1825-2.
      - name: map_outside
        type: attachment
        kind: SITUASJONSPLAN
        required: true
        shown_when: {placement: [outside]}
        label: {nb: "Kart i målestokk 1:500", nn: "Kart i målestokk 1:500", en: "Map at 1:500"}
        help:
          nb: Med utskiller, prøvekum og tilknytningspunkt.
          nn: Med utskiljar, prøvekum og tilknytingspunkt.
          en: With separator, sampling manhole and connection point.
      - name: plan_inside
        type: attachment
        kind: MALSATT_SKISSE
        required: true
        shown_when: {placement: [inside]}
        label: {nb: Planskisse, nn: Planskisse, en: Plan sketch}
        help:
          nb: Med utskilleren og alle sluk og utstyr som er tilknyttet.
          nn: Med utskiljaren og alle sluk og utstyr som er knytte til.
          en: With the separator and every drain and piece of equipment connected.
      - name: emptying_agreement
        type: attachment
        kind: TOMMEAVTALE
        help:
          nb: Avtale med godkjent tømmefirma.
          nn: Avtale med godkjent tømmefirma.
          en: Agreement with an approved emptying firm.
      - name: fryer_agreement
        type: attachment
        kind: TOMMEAVTALE
        shown_when: {has_fryer: ["yes"]}
        label: {nb: Avtale om levering av frityrolje, nn: Avtale om levering av frityrolje, en: Agreement on delivery of frying oil}
        help:
          nb: Avtale med mottaker av brukt olje.
          nn: Avtale med mottakar av brukt olje.
          en: Agreement with whoever receives the used oil.
      - block: attachments
        only: [other_attachments]
