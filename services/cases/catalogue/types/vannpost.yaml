code: VANNPOST
version: 3
order: 60
class: application
topic: connect
lifecycle: decision
title:
  nb: Uttak fra kommunale vannposter
  nn: Uttak frå kommunale vasspostar
  en: Drawing water from municipal standpipes
summary:
  nb: Søknad om at foretaket får hente vann fra vannpostene. Brannhydranter kan ikke brukes.
  nn: Søknad om at føretaket får hente vatn frå vasspostane. Brannhydrantar kan ikkje brukast.
  en: Application for the firm to draw water from the standpipes. Fire hydrants may not be used.
for_whom:
  nb: Rørlegger-, entreprenør- og konsulentforetak. Gis ikke til privatpersoner.
  nn: Røyrleggjar-, entreprenør- og konsulentføretak. Blir ikkje gitt til privatpersonar.
  en: Plumbing, contracting and consulting firms. Never given to private persons.
how_long: {nb: "Svar innen {time}.", nn: "Svar innan {time}.", en: "Answer within {time}."}
professions: [entreprenor, rorlegger, konsulent]
manual: /hjelp/vannposter
deadline: {working_days: =answer_standpipe_days}
lapse_years: null
appeal_weeks: =appeal_weeks
appeal_body: municipal
letters: [receipt, deficiency, decision]
old_names: [Søknad om vannpost, Søknad om uttak av vann, Hydrantsøknad]
keywords: [vannpost, hydrant, tankbil, feiebil, spylebil, vanntank]
preconditions:
  - nb: Foretaket er godkjent. Godkjenningen gjelder foretaket, ikke en byggesak.
    nn: Føretaket er godkjent. Godkjenninga gjeld føretaket, ikkje ei byggjesak.
    en: The firm is approved. The permit is for the firm, not for a building case.
approval:
  - {means: permit_for_period, waits: true}
decision:
  states: [purpose, purpose_other, vehicles, yearly_quantity, planned_start, planned_end]

steps:
  - block: property
    intro:
      nb: Oppgi eiendommen der foretaket holder til, så saken kommer til rett sone.
      nn: Oppgi eigedomen der føretaket held til, så saka kjem til rett sone.
      en: State the property where the firm is based, so that the case reaches the right zone.

  - key: work
    title: {nb: Uttaket, nn: Uttaket, en: The use}
    intro:
      nb: Hva vannet brukes til, og hva dere henter det med.
      nn: Kva vatnet blir brukt til, og kva de hentar det med.
      en: What the water is for, and what you fetch it with.
    fields:
      - name: purpose
        type: choices
        required: true
        label: {nb: Vannet brukes til, nn: Vatnet blir brukt til, en: The water is used for}
        help: {nb: Velg alle som gjelder., nn: Vel alle som gjeld., en: Choose all that apply.}
        choices:
          - {value: flushing, label: {nb: Spyling av ledninger, nn: Spyling av leidningar, en: Flushing of pipes}}
          - {value: sweeping, label: {nb: Feiing og støvbinding, nn: Feiing og støvbinding, en: Sweeping and dust binding}}
          - {value: watering, label: {nb: Vanning, nn: Vatning, en: Watering}}
          - {value: drilling, label: {nb: Boring eller betongarbeid, nn: Boring eller betongarbeid, en: Drilling or concrete work}}
          - {value: other, label: {nb: Annet, nn: Anna, en: Other}}
      - name: purpose_other
        type: text
        required: true
        max_length: 200
        shown_when: {purpose: [other]}
        label: {nb: "Til hva?", nn: "Til kva?", en: "For what?"}
        help: {nb: Kort beskrivelse., nn: Kort skildring., en: A short description.}
      - name: vehicles
        type: rows
        required: true
        most: 40
        label: {nb: Kjøretøy og tanker, nn: Køyretøy og tankar, en: Vehicles and tanks}
        help: {nb: Alle som skal hente vann., nn: Alle som skal hente vatn., en: All that will fetch water.}
        columns:
          - {name: registration, type: text, required: true, max_length: 20, label: {nb: Registreringsnummer, nn: Registreringsnummer, en: Registration number}}
          - {name: volume, type: number, required: true, minimum: 0.1, maximum: 60, unit: m³, label: {nb: Tankvolum, nn: Tankvolum, en: Tank volume}}
          - {name: category, type: choice, required: true, label: {nb: Tilbakestrømningssikring, nn: Tilbakestrøymingssikring, en: Backflow protection}, choices: backflow_category}
      - name: yearly_quantity
        type: number
        minimum: 0
        maximum: 1000000
        unit: m³
        label: {nb: Anslått mengde per år, nn: Anslått mengd per år, en: Estimated quantity a year}
        help: {nb: Omtrentlig er nok., nn: Omtrentleg er nok., en: Approximate is enough.}
      - block: dates
        required: true
        with:
          planned_start: {label: {nb: Fra og med, nn: Frå og med, en: From}, help: {nb: Første dag., nn: Første dag., en: First day.}}
          planned_end: {label: {nb: Til og med, nn: Til og med, en: Until}, help: {nb: Siste dag., nn: Siste dag., en: Last day.}}

  - block: parties_step
    intro:
      nb: Hvem vi kan ringe hvis noe er galt med en vannpost.
      nn: Kven vi kan ringje om noko er gale med ein vasspost.
      en: Whom we can ring if something is wrong with a standpipe.
    fields:
      - block: responsible
        with:
          responsible_name: {label: {nb: Kontaktperson, nn: Kontaktperson, en: Contact}, help: {nb: Den som svarer for uttaket., nn: Den som svarer for uttaket., en: Whoever answers for the use.}}
          responsible_mobile: {required: true, label: {nb: Mobil til kontaktperson, nn: Mobil til kontaktperson, en: Mobile of the contact}}
      - block: reference

  - block: attachments_step
    fields:
      - name: backflow_documentation
        type: attachment
        kind: DATABLAD
        label: {nb: Dokumentasjon av tilbakestrømningssikring, nn: Dokumentasjon av tilbakestrøymingssikring, en: Documentation of the backflow protection}
        help: {nb: Datablad eller bilde av utstyret., nn: Datablad eller bilete av utstyret., en: Data sheet or photo of the equipment.}
      - block: attachments
        only: [other_attachments]
