code: MIDL
version: 6
order: 22
class: application
topic: connect
lifecycle: decision
title:
  nb: Midlertidig tilknytning
  nn: Mellombels tilknyting
  en: Temporary connection
summary:
  nb: Byggevann, brakkerigg, boring eller arrangement som skal ha vann eller avløp en tid.
  nn: Byggjevatn, brakkerigg, boring eller arrangement som skal ha vatn eller avløp ei tid.
  en: Building water, site huts, drilling or an event that needs water or sewer for a while.
for_whom:
  nb: Rørlegger- og entreprenørforetak.
  nn: Røyrleggjar- og entreprenørføretak.
  en: Plumbing and contracting firms.
how_long:
  nb: Svar innen {time}. Tilknytningen må være godkjent før arbeidet starter.
  nn: Svar innan {time}. Tilknytinga må vere godkjend før arbeidet startar.
  en: Answer within {time}. The connection must be approved before the work starts.
professions: [rorlegger, entreprenor]
manual: /hjelp/tilknytning
deadline: {weeks: =answer_notice_weeks}
appeal_weeks: =appeal_weeks
appeal_body: municipal
letters: [receipt, deficiency, decision]
old_names: [Søknad om byggevann, Melding om brakkerigg, Søknad om midlertidig tilknytning]
keywords: [byggevann, brakke, brakkerigg, stender, arrangement, festival, boring, rigg]
preconditions:
  - nb: Når tilknytningen er slutt, må den plugges og meldes, og måleren leveres tilbake. Gebyrene løper til det er godkjent.
    nn: Når tilknytinga er slutt, må ho pluggast og meldast, og målaren leverast tilbake. Gebyra går til det er godkjent.
    en: When it ends it must be plugged and reported, and the meter returned. Fees run until that is approved.
approval:
  - means: permit_for_period
    waits: true
    note:
      nb: Meld arbeidet ferdig først når tilknytningen er koblet fra og plugget.
      nn: Meld arbeidet ferdig først når tilknytinga er kopla frå og plugga.
      en: Report the work complete only when the connection has been disconnected and plugged.
decision:
  states: [purpose, services, network, backflow_category, own_standpipe, meter_number, discharge_quantity,
    discharge_kind, planned_start, planned_end]
work:
  orders: [shut_off, turn_on, connection, inspection, meter]
  orders_unless:
    connection: {network: [private]}
  documentation:
    - {part: plug_photo}
    - {part: deviations, required: false}
  duties:
    - {duty: connection_ended, counted_from: planned_end}
    - {duty: loaned_meter_returned, counted_from: planned_end, due_weeks: 2, shown_when: {services: [water]}}

steps:
  - block: property

  - key: work
    title: {nb: Tilknytningen, nn: Tilknytinga, en: The connection}
    intro:
      nb: Hva vannet skal brukes til, hvor lenge og hvor mye.
      nn: Kva vatnet skal brukast til, kor lenge og kor mykje.
      en: What the water is for, for how long and how much.
    fields:
      - name: purpose
        type: choice
        required: true
        label: {nb: Tilknytningen gjelder, nn: Tilknytinga gjeld, en: The connection is for}
        help: {nb: Velg det som passer best., nn: Vel det som passar best., en: Choose what fits best.}
        choices:
          - {value: building, label: {nb: Byggevann, nn: Byggjevatn, en: Building water}}
          - {value: huts, label: {nb: Brakkerigg, nn: Brakkerigg, en: Site huts}}
          - {value: drilling, label: {nb: Boring, nn: Boring, en: Drilling}}
          - {value: event, label: {nb: Arrangement, nn: Arrangement, en: Event}}
          - {value: other, label: {nb: Annet, nn: Anna, en: Other}}
      - block: work
        only: [description]
      - name: services
        type: choices
        required: true
        label: {nb: Skal tilknyttes, nn: Skal knytast til, en: To be connected}
        help: {nb: Velg alle som gjelder., nn: Vel alle som gjeld., en: Choose all that apply.}
        choices: pipe_service
      - name: network
        type: choice
        required: true
        label: {nb: Ledningsnettet det kobles til er, nn: Leidningsnettet det blir kopla til er, en: The network connected to is}
        help:
          nb: Ved privat nett må eieren samtykke.
          nn: Ved privat nett må eigaren samtykkje.
          en: The owner of a private network must agree.
        choices:
          - {value: public, label: {nb: Offentlig, nn: Offentleg, en: Public}}
          - {value: private, label: {nb: Privat, nn: Privat, en: Private}}
      - name: backflow_category
        type: choice
        required: true
        shown_when: {services: [water]}
        label: {nb: Sikring mot tilbakestrømning, nn: Sikring mot tilbakestrøyming, en: Backflow protection}
        help:
          nb: Væskekategori etter NS-EN 1717. Vanligvis 4 for rigg og teknisk vann, 5 for boring.
          nn: Væskekategori etter NS-EN 1717. Vanlegvis 4 for rigg og teknisk vatn, 5 for boring.
          en: Fluid category of NS-EN 1717. Usually 4 for site huts and technical water, 5 for drilling.
        choices: backflow_category
      - name: own_standpipe
        type: yes_no
        required: true
        shown_when: {services: [water]}
        label: {nb: "Brukes egen stender?", nn: "Blir eigen stendar brukt?", en: "Is an own standpipe used?"}
        help:
          nb: Stenderen skal ha måler og være godkjent av oss. Brannhydranter kan ikke brukes.
          nn: Stendaren skal ha målar og vere godkjend av oss. Brannhydrantar kan ikkje brukast.
          en: It needs a meter and our approval. Fire hydrants may not be used.
      - name: meter_number
        type: text
        max_length: 40
        shown_when: {services: [water]}
        label: {nb: Målernummer, nn: Målarnummer, en: Meter number}
        help:
          nb: Kan ettersendes når måleren er hentet ut.
          nn: Kan ettersendast når målaren er henta ut.
          en: May be sent later, when the meter is handed out.
      - name: discharge_quantity
        type: number
        required: true
        minimum: 0
        maximum: 10000
        unit: m³/døgn
        shown_when: {services: [foul, storm, combined]}
        label: {nb: Mengde til avløp, nn: Mengd til avløp, en: Quantity to the sewer}
        help: {nb: Høyeste mengde på et døgn., nn: Høgste mengd på eit døgn., en: The highest quantity in a day.}
      - name: discharge_kind
        type: long_text
        required: true
        max_length: 1000
        shown_when: {services: [foul, storm, combined]}
        label: {nb: "Hva slippes på?", nn: "Kva blir sleppt på?", en: "What is discharged?"}
        help:
          nb: Oppgi også rensing, for eksempel sandfang eller container.
          nn: Oppgi også reinsing, til dømes sandfang eller container.
          en: State treatment too, for example sand trap or settling tank.
      - block: urgency
      - block: dates
        required: true
        with:
          planned_start: {label: {nb: Fra og med, nn: Frå og med, en: From}, help: {nb: Første dag med vann eller avløp., nn: Første dag med vatn eller avløp., en: First day with water or sewer.}}
          planned_end: {label: {nb: Til og med, nn: Til og med, en: Until}, help: {nb: "Høyst ett år. Dere kan søke om forlengelse.", nn: "Høgst eitt år. De kan søkje om forlenging.", en: "One year at most. You may apply to prolong it."}}

  - block: parties_step
    fields:
      - block: owner
      - block: responsible
      - block: reference

  - block: attachments_step
    fields:
      - name: connection_point
        type: attachment
        kind: MALSATT_SKISSE
        required: true
        label: {nb: Tegning av tilkoblingspunkt, nn: Teikning av tilkoplingspunkt, en: Drawing of the connection point}
        help:
          nb: Med kum, stoppekran, måler og tilbakestrømningssikring.
          nn: Med kum, stoppekran, målar og tilbakestrøymingssikring.
          en: With manhole, stop valve, meter and backflow protection.
      - name: network_consent
        type: attachment
        kind: ERKLARING_FELLES
        required_when: {network: [private]}
        label: {nb: Samtykke fra eier av privat nett, nn: Samtykke frå eigar av privat nett, en: Consent of the owner of the private network}
        help: {nb: Kreves ved privat nett., nn: Blir kravd ved privat nett., en: Required for a private network.}
      - block: attachments
        only: [pipe_map, other_attachments]
rules:
  - kind: within
    fields: [planned_start, planned_end]
    days: =temporary_longest_days
    says:
      nb: En midlertidig tilknytning varer høyst ett år om gangen.
      nn: Ei mellombels tilknyting varer høgst eitt år om gongen.
      en: A temporary connection lasts one year at most at a time.
