code: PALEGG
version: 8
order: 43
class: notice
topic: work
lifecycle: notice
title:
  nb: Utført arbeid etter pålegg
  nn: Utført arbeid etter pålegg
  en: Work done after a repair order
summary:
  nb: Melding om at en lekkasje er utbedret, avløpet separert eller et annet pålegg fulgt.
  nn: Melding om at ein lekkasje er utbetra, avløpet separert eller eit anna pålegg følgt.
  en: Notice that a leak is mended, the sewer separated or another order followed.
for_whom: {nb: Godkjente rørleggerforetak., nn: Godkjende røyrleggjarføretak., en: Approved plumbing firms.}
how_long:
  nb: "Svar innen {time}. Fristen for å rette en lekkasje er vanligvis {order_weeks} uker og står i pålegget."
  nn: "Svar innan {time}. Fristen for å rette ein lekkasje er vanlegvis {order_weeks} veker og står i pålegget."
  en: "Answer within {time}. The time to mend a leak is usually {order_weeks} weeks and stands in the order."
professions: [rorlegger]
competence: trench_qualifications
manual: /hjelp/plugging
deadline: {weeks: =answer_default_weeks}
appeal_weeks: =appeal_weeks
appeal_body: municipal
lapse_years: null
letters: [receipt, deficiency, decision]
old_names: [Melding om utbedret lekkasje, Svar på pålegg, Melding om separering]
keywords: [pålegg, lekkasje, separering, utbedring, fellesledning]
approval:
  - {means: work_done}
decision:
  states: [order_number, order_kind, done_on, pipe_services, pipe_dimension, pipe_length, pipe_material]

steps:
  - block: property

  - key: work
    title: {nb: Arbeidet, nn: Arbeidet, en: The work}
    intro:
      nb: Hvilket pålegg det gjelder, og hva som er gjort.
      nn: Kva pålegg det gjeld, og kva som er gjort.
      en: Which order it is, and what has been done.
    fields:
      - name: order_number
        type: text
        required: true
        max_length: 60
        label: {nb: Saksnummer på pålegget, nn: Saksnummer på pålegget, en: Case number of the order}
        help: {nb: Står øverst i brevet til eieren., nn: Står øvst i brevet til eigaren., en: On top of the letter to the owner.}
      - name: order_kind
        type: choice
        required: true
        label: {nb: Pålegget gjelder, nn: Pålegget gjeld, en: The order concerns}
        help: {nb: Velg det som passer best., nn: Vel det som passar best., en: Choose what fits best.}
        choices:
          - {value: leak, label: {nb: Lekkasje, nn: Lekkasje, en: Leak}}
          - {value: separation, label: {nb: Separering av overvann og spillvann, nn: Separering av overvatn og spillvatn, en: Separation of storm and foul water}}
          - {value: meter, label: {nb: Vannmåler, nn: Vassmålar, en: Water meter}}
          - {value: separator, label: {nb: Olje- eller fettutskiller, nn: Olje- eller feittutskiljar, en: Oil or grease separator}}
          - {value: other, label: {nb: Annet, nn: Anna, en: Other}}
      - block: work
        only: [description]
        with: {description: {label: {nb: "Hva er gjort?", nn: "Kva er gjort?", en: "What has been done?"}, help: {nb: "Årsak, sted og hvordan det er rettet.", nn: "Årsak, stad og korleis det er retta.", en: "Cause, place and how it was put right."}}}
      - name: done_on
        type: date
        required: true
        label: {nb: Arbeidet var ferdig, nn: Arbeidet var ferdig, en: The work was finished}
        help: {nb: Siste dag med arbeid., nn: Siste dag med arbeid., en: Last day of work.}
      - block: pipes

  - block: parties_step
    fields:
      - block: owner
      - block: qualification
        shown_when: {order_kind: [leak, separation]}
      - block: responsible
      - block: adk1
        only: [adk1_number]
        required_when: {order_kind: [leak, separation]}
      - block: adk1
        only: [adk1_date]
        required_when: {order_kind: [leak, separation]}
      - block: reference

  - block: attachments_step
    fields:
      - block: attachments
        only: [photos]
        required: true
        with: {photos: {help: {nb: "Bilder av det som er gjort, i åpen grøft hvis det er gravd.", nn: "Bilete av det som er gjort, i open grøft om det er grave.", en: "Photos of what was done, in the open trench if you dug."}}}
      - block: attachments
        only: [survey]
        required_when: {order_kind: [separation]}
      - block: attachments
        only: [sketch, other_attachments]
rules:
  - kind: past
    fields: [done_on]
    says:
      nb: Datoen ligger fram i tid. Meld fra når arbeidet er ferdig.
      nn: Datoen ligg fram i tid. Meld frå når arbeidet er ferdig.
      en: The date lies ahead. Report the work when it is finished.
  - kind: order
    fields: [adk1_date, done_on]
    said_at: adk1_date
    says:
      nb: ADK1-sertifikatet må være utstedt før arbeidet var ferdig.
      nn: ADK1-sertifikatet må vere utferda før arbeidet var ferdig.
      en: The ADK1 certificate must have been issued before the work was finished.
  - kind: within
    fields: [adk1_date, done_on]
    said_at: adk1_date
    days: =adk1_valid_days
    says:
      nb: ADK1-sertifikatet er gyldig i {adk1_valid_years} år, og var gått ut da arbeidet ble gjort.
      nn: ADK1-sertifikatet er gyldig i {adk1_valid_years} år, og var gått ut då arbeidet vart gjort.
      en: The ADK1 certificate is valid for {adk1_valid_years} years, and had run out when the work was done.
