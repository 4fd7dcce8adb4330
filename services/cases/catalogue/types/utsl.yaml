code: UTSL
version: 8
order: 80
class: application
topic: discharge
lifecycle: decision
title:
  nb: Utslipp fra mindre avløpsanlegg
  nn: Utslepp frå mindre avløpsanlegg
  en: Outlet from a small wastewater plant
summary:
  nb: Søknad om utslippstillatelse for private avløpsanlegg under 50 pe.
  nn: Søknad om utsleppsløyve for private avløpsanlegg under 50 pe.
  en: Application for an outlet permit for private plants below 50 person equivalents.
for_whom:
  nb: Konsulent-, entreprenør- og rørleggerforetak med fagkyndige på avløp.
  nn: Konsulent-, entreprenør- og røyrleggjarføretak med fagkunnige på avløp.
  en: Consulting, contracting and plumbing firms with wastewater experts.
how_long:
  nb: Svar innen {time} når anlegget følger standardkravene. Ellers kan det ta lengre tid.
  nn: Svar innan {time} når anlegget følgjer standardkrava. Elles kan det ta lengre tid.
  en: Answer within {time} when the plant meets the standard rules. Otherwise it may take longer.
professions: [konsulent, entreprenor, rorlegger]
private: true
manual: /hjelp/utslipp
# Forurensningsforskriften chapter 12.
deadline: {weeks: =answer_outlet_weeks}
appeal_weeks: =appeal_weeks
# Section 12-15.
appeal_body: municipal
letters: [receipt, deficiency, decision]
old_names: [Søknad om utslippstillatelse, Søknad om utslipp av sanitært avløpsvann]
keywords: [minirenseanlegg, infiltrasjon, spredt bebyggelse, hytte, septik, resipient, pe]
preconditions:
  - nb: Naboer og andre berørte er varslet, og har hatt minst fire uker til å uttale seg.
    nn: Naboar og andre råka er varsla, og har hatt minst fire veker til å uttale seg.
    en: Neighbours and others concerned are notified and have had at least four weeks to comment.
approval:
  - {means: permit_to_build, waits: true}
decision:
  states: [plant_work, sources, total_pe, solution, removal_phosphorus, removal_organic, recipient,
    outlet_east, outlet_north, outlet_zone, wants_exemption, exemption_reason]
work:
  orders: [inspection]
  documentation:
    - {part: trench_photos}
    - {part: as_built_plan}
    - {part: survey, required: false}
    - {part: deviations, required: false}

steps:
  - block: property

  - key: work
    title: {nb: Anlegget, nn: Anlegget, en: The plant}
    intro:
      nb: Hvor mange det er dimensjonert for, hvordan det renser, og hvor det slippes ut.
      nn: Kor mange det er dimensjonert for, korleis det reinsar, og kvar det blir sleppt ut.
      en: How many it is sized for, how it treats, and where the outlet is.
    fields:
      - name: plant_work
        type: choice
        required: true
        label: {nb: Søknaden gjelder, nn: Søknaden gjeld, en: The application is for}
        help: {nb: Velg det som passer best., nn: Vel det som passar best., en: Choose what fits best.}
        choices:
          - {value: new, label: {nb: Nytt anlegg, nn: Nytt anlegg, en: New plant}}
          - {value: rebuild, label: {nb: Rehabilitering, nn: Rehabilitering, en: Rebuilding}}
          - {value: increase, label: {nb: Vesentlig økning, nn: Vesentleg auke, en: Substantial increase}}
      - name: sources
        type: rows
        required: true
        most: 30
        label: {nb: Bygg som knyttes til, nn: Bygg som blir knytte til, en: Buildings connected}
        help:
          nb: "En bolig regnes som minst {outlet_house_pe} pe. En hytte regnes etter sengeplasser."
          nn: "Ein bustad blir rekna som minst {outlet_house_pe} pe. Ei hytte blir rekna etter sengeplassar."
          en: "A dwelling counts as {outlet_house_pe} pe at least. A cabin is counted by its beds."
        columns:
          - {name: kind, type: choice, required: true, label: {nb: Type bygg, nn: Type bygg, en: Kind of building}, choices: building_kind}
          - {name: pe, type: number, required: true, minimum: 1, maximum: =outlet_highest_pe, unit: pe, label: {nb: Personekvivalenter, nn: Personekvivalentar, en: Person equivalents}}
      - name: total_pe
        type: number
        required: true
        minimum: 1
        maximum: =outlet_highest_pe
        unit: pe
        label: {nb: Samlet størrelse, nn: Samla storleik, en: Total size}
        help:
          nb: Summen av byggene. Fra 50 pe gjelder andre regler, ta kontakt først.
          nn: Summen av bygga. Frå 50 pe gjeld andre reglar, ta kontakt først.
          en: The sum of the buildings. From 50 pe other rules hold, contact us first.
      - name: solution
        type: choice
        required: true
        label: {nb: Renseløsning, nn: Reinseløysing, en: Treatment}
        help: {nb: Slik den nøytrale fagkyndige anbefaler., nn: Slik den nøytrale fagkunnige tilrår., en: As the independent expert recommends.}
        choices:
          - {value: infiltration, label: {nb: Infiltrasjon, nn: Infiltrasjon, en: Infiltration}}
          - {value: package_plant, label: {nb: Minirenseanlegg, nn: Minireinseanlegg, en: Package plant}}
          - {value: filter_bed, label: {nb: Filterbedanlegg, nn: Filterbedanlegg, en: Filter bed}}
          - {value: sand_filter, label: {nb: Sandfilter, nn: Sandfilter, en: Sand filter}}
          - {value: septic, label: {nb: Slamavskiller, nn: Slamavskiljar, en: Septic tank}}
          - {value: sealed_tank, label: {nb: Tett tank, nn: Tett tank, en: Sealed tank}}
      - name: removal_phosphorus
        type: number
        required: true
        minimum: 0
        maximum: 100
        unit: "%"
        shown_when: {solution: [infiltration, package_plant, filter_bed, sand_filter]}
        label: {nb: Renseeffekt fosfor, nn: Reinseeffekt fosfor, en: Phosphorus removal}
        help: {nb: Fra dokumentasjonen av anlegget., nn: Frå dokumentasjonen av anlegget., en: From the documentation of the plant.}
      - name: removal_organic
        type: number
        required: true
        minimum: 0
        maximum: 100
        unit: "%"
        shown_when: {solution: [infiltration, package_plant, filter_bed, sand_filter]}
        label: {nb: Renseeffekt organisk stoff (BOF5), nn: Reinseeffekt organisk stoff (BOF5), en: Organic removal (BOD5)}
        help: {nb: Fra dokumentasjonen av anlegget., nn: Frå dokumentasjonen av anlegget., en: From the documentation of the plant.}
      - name: recipient
        type: choice
        required: true
        shown_when: {solution: [infiltration, package_plant, filter_bed, sand_filter, septic]}
        label: {nb: Utslipp til, nn: Utslepp til, en: Outlet to}
        help: {nb: Resipienten avgjør hvor strengt det må renses., nn: Resipienten avgjer kor strengt det må reinsast., en: The recipient decides how strict the treatment must be.}
        choices:
          - {value: ground, label: {nb: Grunnen, nn: Grunnen, en: The ground}}
          - {value: stream, label: {nb: Bekk eller elv, nn: Bekk eller elv, en: Stream or river}}
          - {value: lake, label: {nb: Innsjø, nn: Innsjø, en: Lake}}
          - {value: sea, label: {nb: Sjø, nn: Sjø, en: Sea}}
      - name: outlet_east
        type: number
        minimum: -100000
        maximum: 1400000
        unit: m
        label: {nb: Utslippspunkt øst, nn: Utsleppspunkt aust, en: Outlet east}
        help: {nb: I koordinatsystemet som dere velger under., nn: I koordinatsystemet som de vel under., en: In the coordinate system that you choose below.}
      - name: outlet_north
        type: number
        minimum: 6000000
        maximum: 8100000
        unit: m
        label: {nb: Utslippspunkt nord, nn: Utsleppspunkt nord, en: Outlet north}
        help: {nb: I koordinatsystemet som dere velger under., nn: I koordinatsystemet som de vel under., en: In the coordinate system that you choose below.}
      - name: outlet_zone
        type: choice
        label: {nb: Koordinatsystem for utslippspunktet, nn: Koordinatsystem for utsleppspunktet, en: Coordinate system of the outlet}
        help: {nb: Uten svar gjelder sone 32., nn: Utan svar gjeld sone 32., en: Zone 32 applies if you choose none.}
        choices:
          - {value: utm32, label: {nb: EUREF89 UTM-sone 32, nn: EUREF89 UTM-sone 32, en: EUREF89 UTM zone 32}}
          - {value: utm33, label: {nb: EUREF89 UTM-sone 33, nn: EUREF89 UTM-sone 33, en: EUREF89 UTM zone 33}}
          - {value: utm35, label: {nb: EUREF89 UTM-sone 35, nn: EUREF89 UTM-sone 35, en: EUREF89 UTM zone 35}}
      - name: wants_exemption
        type: yes_no
        required: true
        label: {nb: "Søker dere om unntak fra standardkravene?", nn: "Søkjer de om unntak frå standardkrava?", en: "Do you apply for an exemption from the standard rules?"}
        help:
          nb: Da gjelder ikke seksukersfristen, og saken kan ta lengre tid.
          nn: Då gjeld ikkje seksvekersfristen, og saka kan ta lengre tid.
          en: The limit of six weeks does not apply then, and the case may take longer.
      - name: exemption_reason
        type: long_text
        required: true
        max_length: 2000
        shown_when: {wants_exemption: ["yes"]}
        label: {nb: "Hvilket krav, og hvorfor?", nn: "Kva krav, og kvifor?", en: "Which rule, and why?"}
        help: {nb: Beskriv også hva det betyr for resipienten., nn: Skildre også kva det har å seie for resipienten., en: Describe what it means for the recipient too.}
      - name: neighbours_notified_on
        type: date
        required: true
        label: {nb: Naboer varslet, nn: Naboar varsla, en: Neighbours notified}
        help: {nb: Datoen varselet ble sendt., nn: Datoen varselet vart sendt., en: The date the notice was sent.}
      - block: dates
        only: [planned_start]

  - block: parties_step
    fields:
      - block: owner
      - name: owner_contact
        type: text
        required: true
        max_length: 120
        shown_when: {owner_kind: [business]}
        label: {nb: Kontaktperson i virksomheten, nn: Kontaktperson i verksemda, en: Contact at the business}
        help: {nb: Den vi tar kontakt med om anlegget., nn: Den vi tek kontakt med om anlegget., en: Whom we contact about the plant.}
      - name: expert_name
        type: text
        required: true
        max_length: 120
        label: {nb: Nøytral fagkyndig, nn: Nøytral fagkunnig, en: Independent expert}
        help: {nb: Den som har undersøkt grunnen og anbefalt løsningen., nn: Den som har undersøkt grunnen og tilrådd løysinga., en: Whoever examined the ground and recommended the solution.}
      - name: expert_orgnr
        type: orgnr
        required: true
        label: {nb: Organisasjonsnummer for fagkyndig, nn: Organisasjonsnummer for fagkunnig, en: Organisation number of the expert}
        help: {nb: Ni siffer., nn: Ni siffer., en: Nine digits.}
      - block: reference

  - block: attachments_step
    fields:
      - block: attachments
        only: [site_plan]
        required: true
      - name: expert_report
        type: attachment
        kind: BEREGNING
        required: true
        label: {nb: Rapport fra nøytral fagkyndig, nn: Rapport frå nøytral fagkunnig, en: Report of the independent expert}
        help: {nb: Med grunnundersøkelse og valg av løsning., nn: Med grunnundersøking og val av løysing., en: With ground survey and choice of solution.}
      - name: treatment_documentation
        type: attachment
        kind: DATABLAD
        required_when: {solution: [package_plant, filter_bed, sand_filter]}
        label: {nb: Dokumentasjon av rensegrad, nn: Dokumentasjon av reinsegrad, en: Documentation of the treatment}
        help: {nb: Fra leverandøren eller et uavhengig testorgan., nn: Frå leverandøren eller eit uavhengig testorgan., en: From the supplier or an independent tester.}
      - name: neighbour_notice
        type: attachment
        kind: ANNET
        required: true
        label: {nb: Varsel til naboer og svar, nn: Varsel til naboar og svar, en: Notice to neighbours and answers}
        help: {nb: Med liste over hvem som er varslet., nn: Med liste over kven som er varsla., en: With a list of those notified.}
      - name: land_declaration
        type: attachment
        kind: ERKLARING_GRUNN
        help: {nb: Når anlegget ligger på annen eiendom., nn: Når anlegget ligg på annan eigedom., en: When the plant lies on other property.}
      - block: attachments
        only: [other_attachments]
rules:
  - kind: sum
    fields: [sources.pe]
    total: total_pe
    says:
      nb: Summen av byggene stemmer ikke med samlet størrelse.
      nn: Summen av bygga stemmer ikkje med samla storleik.
      en: The buildings do not add up to the total size.
  - kind: order
    fields: [neighbours_notified_on, planned_start]
    says:
      nb: Naboene må varsles før arbeidet starter.
      nn: Naboane må varslast før arbeidet startar.
      en: The neighbours must be notified before the work starts.
  - kind: waited
    fields: [neighbours_notified_on]
    days: =neighbour_notice_days
    warns: true
    says:
      nb: De som er varslet, skal ha hatt minst fire uker til å uttale seg. Før det er ikke søknaden fullstendig.
      nn: Dei som er varsla, skal ha hatt minst fire veker til å uttale seg. Før det er ikkje søknaden fullstendig.
      en: Those notified must have had at least four weeks to comment. Until then the application is not complete.
