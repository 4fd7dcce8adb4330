code: ETTER
version: 4
order: 6
class: notice
topic: running
lifecycle: notice
title: {nb: Ettersending, nn: Ettersending, en: Sending more to a case}
summary:
  nb: Send dokumenter eller opplysninger til en sak dere har under behandling.
  nn: Send dokument eller opplysningar til ei sak de har under behandling.
  en: Send documents or facts to a case you have under handling.
for_whom: {nb: Foretaket som har saken., nn: Føretaket som har saka., en: The firm that has the case.}
how_long:
  nb: "Vi ser på det sammen med saken, senest innen {time}. Har dere fått mangelbrev, svarer dere på punktene i saken i stedet."
  nn: "Vi ser på det saman med saka, seinast innan {time}. Har de fått mangelbrev, svarer de på punkta i saka i staden."
  en: "We look at it with the case, within {time} at the latest. If you have had a deficiency letter, answer its items in the case instead."
professions: [rorlegger, entreprenor, konsulent]
private: true
is_listed: false
manual: /hjelp/under-saken
deadline: {weeks: =answer_default_weeks}
lapse_years: null
letters: [receipt, deficiency, decision]
old_names: [Supplerende dokumentasjon, Ettersending av dokumentasjon, Tilleggsopplysninger]
keywords: [ettersende, supplere, vedlegg, mangler, tillegg, dokumentasjon]
preconditions:
  - nb: Saken er sendt inn og ikke avsluttet.
    nn: Saka er sendt inn og ikkje avslutta.
    en: The case has been sent in and has not ended.
approval:
  - {means: registration}
decision:
  states: [followed_case, what, replaced]

steps:
  - key: work
    title: {nb: Det som ettersendes, nn: Det som blir ettersendt, en: What is sent}
    intro:
      nb: Hvilken sak det gjelder, og hva dere sender.
      nn: Kva sak det gjeld, og kva de sender.
      en: Which case it concerns, and what you send.
    fields:
      - block: followed_case
      - name: what
        type: choices
        required: true
        label: {nb: "Hva sender dere?", nn: "Kva sender de?", en: "What do you send?"}
        help: {nb: Velg alle som gjelder., nn: Vel alle som gjeld., en: Choose all that apply.}
        choices:
          - {value: missing, label: {nb: Noe som manglet, nn: Noko som mangla, en: Something that was missing}}
          - {value: replaces, label: {nb: Erstatter et tidligere dokument, nn: Erstattar eit tidlegare dokument, en: Replaces an earlier document}}
          - {value: agreement, label: {nb: En avtale som nå er inngått, nn: Ein avtale som no er inngått, en: An agreement now made}}
          - {value: facts, label: {nb: Nye opplysninger, nn: Nye opplysningar, en: New facts}}
      - name: replaced
        type: text
        required: true
        max_length: 300
        shown_when: {what: [replaces]}
        label: {nb: "Hvilket dokument erstattes?", nn: "Kva dokument blir erstatta?", en: "Which document is replaced?"}
        help: {nb: Navnet slik det står i saken., nn: Namnet slik det står i saka., en: Its name as it stands in the case.}
      - name: text
        type: long_text
        max_length: 4000
        label: {nb: Opplysninger, nn: Opplysningar, en: Facts}
        help: {nb: "Skriv hva dere vil si, eller legg ved filer, eller begge deler.", nn: "Skriv kva de vil seie, eller legg ved filer, eller begge delar.", en: "Write what you want to say, attach files, or both."}
      - block: reference

  - block: attachments_step
    fields:
      - block: attachments
        only: [site_plan, pipe_map, sketch, photos, survey, other_attachments]
rules:
  - kind: any_of
    fields: [text, site_plan, pipe_map, sketch, photos, survey, other_attachments]
    says:
      nb: Skriv noe, eller legg ved minst én fil.
      nn: Skriv noko, eller legg ved minst éi fil.
      en: Write something, or attach at least one file.
