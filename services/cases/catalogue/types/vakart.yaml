code: VAKART
version: 2
order: 13
class: notice
topic: plan
lifecycle: notice
title: {nb: Ledningskart, nn: Leidningskart, en: Pipe map}
summary:
  nb: Bestill kart eller data over vann- og avløpsledninger i et område dere skal arbeide i.
  nn: Bestill kart eller data over vass- og avløpsleidningar i eit område de skal arbeide i.
  en: Order a map or data of the water and sewer pipes in an area you will work in.
for_whom:
  nb: Rørlegger-, entreprenør- og konsulentforetak som trenger kartet til et bestemt arbeid.
  nn: Røyrleggjar-, entreprenør- og konsulentføretak som treng kartet til eit bestemt arbeid.
  en: Plumbing, contracting and consulting firms that need the map for a particular job.
how_long: {nb: "Dere får kartet innen {time}.", nn: "De får kartet innan {time}.", en: "You get the map within {time}."}
professions: [rorlegger, entreprenor, konsulent]
manual: /hjelp/ledningskart
deadline: {working_days: =answer_map_days}
lapse_years: null
appeal_weeks: =appeal_weeks
appeal_body: municipal
letters: [receipt, deficiency, decision]
old_names: [Bestilling av VA-kart, Bestilling av ledningskart, Bestilling av ledningsdata]
keywords: [ledningskart, VA-kart, ledningsdata, kartutsnitt, kum, kumkort, stikkledning, SOSI]
preconditions:
  - nb: Dere har et saklig behov for kartet. Det kan inneholde opplysninger som er unntatt offentlighet, og gis ikke videre.
    nn: De har eit sakleg behov for kartet. Det kan innehalde opplysningar som er unnatekne offentlegheit, og blir ikkje gitt vidare.
    en: You have a factual need of the map. It may hold facts exempt from disclosure, and is not passed on.
approval:
  - {means: statement}
decision:
  states: [purpose, format]

steps:
  - block: property
    intro:
      nb: Oppgi en eiendom i området, så bestillingen kommer til rett sone.
      nn: Oppgi ein eigedom i området, så bestillinga kjem til rett sone.
      en: State a property in the area, so that the order reaches the right zone.

  - key: work
    title: {nb: Bestillingen, nn: Bestillinga, en: The order}
    intro:
      nb: Hvilket område dere trenger kart over, og hva det skal brukes til.
      nn: Kva område de treng kart over, og kva det skal brukast til.
      en: Which area you need a map of, and what it is for.
    fields:
      - name: map_area
        type: area
        required: true
        label: {nb: Området, nn: Området, en: The area}
        help:
          nb: Ta med så mye som arbeidet krever, og ikke mer.
          nn: Ta med så mykje som arbeidet krev, og ikkje meir.
          en: Include as much as the work needs, and no more.
      - name: purpose
        type: choice
        required: true
        label: {nb: Kartet skal brukes til, nn: Kartet skal brukast til, en: The map is for}
        help: {nb: Velg det viktigste., nn: Vel det viktigaste., en: Choose the most important.}
        choices:
          - {value: digging, label: {nb: Graving, nn: Graving, en: Digging}}
          - {value: design, label: {nb: Prosjektering, nn: Prosjektering, en: Design}}
          - {value: connection, label: {nb: Tilknytning eller reparasjon, nn: Tilknyting eller reparasjon, en: Connection or repair}}
          - {value: other, label: {nb: Annet, nn: Anna, en: Other}}
      - name: need
        type: long_text
        required: true
        max_length: 2000
        label: {nb: "Hvorfor trenger dere kartet?", nn: "Kvifor treng de kartet?", en: "Why do you need the map?"}
        help:
          nb: Hvilket arbeid det gjelder, og når det skal gjøres. Behovet og hvem som fikk kartet, står i saken.
          nn: Kva arbeid det gjeld, og når det skal gjerast. Behovet og kven som fekk kartet, står i saka.
          en: Which work it concerns, and when it will be done. The need, and who got the map, stand in the case.
      - name: format
        type: choices
        required: true
        label: {nb: Format, nn: Format, en: Format}
        help: {nb: Velg alle dere trenger., nn: Vel alle de treng., en: Choose all you need.}
        choices:
          - {value: pdf, label: {nb: Kart som PDF, nn: Kart som PDF, en: Map as PDF}}
          - {value: sosi, label: {nb: Data som SOSI, nn: Data som SOSI, en: Data as SOSI}}
          - {value: dwg, label: {nb: Tegning som DWG, nn: Teikning som DWG, en: Drawing as DWG}}
      - name: keeps_to_itself
        type: choice
        required: true
        label: {nb: Taushet, nn: Teieplikt, en: Confidentiality}
        help:
          nb: Kartet kan vise anlegg som må beskyttes.
          nn: Kartet kan vise anlegg som må vernast.
          en: The map may show works that must be protected.
        choices:
          - {value: "agreed", label: {nb: Vi bruker kartet bare til dette arbeidet og gir det ikke videre., nn: Vi bruker kartet berre til dette arbeidet og gir det ikkje vidare., en: We use the map for this work alone and do not pass it on.}}
      - block: reference
