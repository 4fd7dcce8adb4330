code: DISP
version: 3
order: 103
class: application
topic: running
lifecycle: decision
title:
  nb: Dispensasjon fra sanitærreglement eller VA-norm
  nn: Dispensasjon frå sanitærreglement eller VA-norm
  en: Exemption from the sanitary regulations or the VA norm
summary:
  nb: Søknad om å fravike et krav, knyttet til en annen sak dere har hos oss.
  nn: Søknad om å fråvike eit krav, knytt til ei anna sak de har hos oss.
  en: Application to depart from a rule, tied to another case you have with us.
for_whom: {nb: Foretaket som har saken det gjelder., nn: Føretaket som har saka det gjeld., en: The firm that has the case concerned.}
how_long:
  nb: Svar innen {time}. Arbeidet kan ikke starte før dispensasjonen er gitt.
  nn: Svar innan {time}. Arbeidet kan ikkje starte før dispensasjonen er gitt.
  en: Answer within {time}. The work may not start before the exemption is given.
professions: [rorlegger, entreprenor, konsulent]
manual: /hjelp/under-saken
deadline: {weeks: =answer_default_weeks}
appeal_weeks: =appeal_weeks
appeal_body: municipal
letters: [receipt, deficiency, decision]
old_names: [Søknad om dispensasjon, Fravik fra VA-norm]
keywords: [dispensasjon, fravik, unntak, avvik, VA-norm, sanitærreglement]
approval:
  - {means: permit_for_period, waits: true}
decision:
  states: [followed_case, rule_book, rule, alternative, lasting, until]

steps:
  - key: work
    title: {nb: Dispensasjonen, nn: Dispensasjonen, en: The exemption}
    intro:
      nb: Hvilket krav det gjelder, hvorfor, og hva dere gjør i stedet.
      nn: Kva krav det gjeld, kvifor, og kva de gjer i staden.
      en: Which rule it is, why, and what you do instead.
    fields:
      - block: followed_case
        with: {followed_case: {refers_to: open, effect: holds}}
      - name: rule_book
        type: choice
        required: true
        label: {nb: Kravet står i, nn: Kravet står i, en: The rule is in}
        help: {nb: Velg regelverket., nn: Vel regelverket., en: Choose the rule book.}
        choices:
          - {value: va_norm, label: {nb: VA-normen, nn: VA-norma, en: The VA norm}}
          - {value: sanitary, label: {nb: Sanitærreglementet, nn: Sanitærreglementet, en: The sanitary regulations}}
          - {value: subscription, label: {nb: Abonnementsvilkårene, nn: Abonnementsvilkåra, en: The subscription terms}}
      - name: rule
        type: text
        required: true
        max_length: 200
        label: {nb: Bestemmelse, nn: Føresegn, en: Rule}
        help: {nb: Punkt og navn., nn: Punkt og namn., en: Section and name.}
      - name: reason
        type: long_text
        required: true
        max_length: 4000
        label: {nb: "Hvorfor kan kravet ikke følges?", nn: "Kvifor kan kravet ikkje følgjast?", en: "Why can the rule not be followed?"}
        help: {nb: Vis til forholdene på stedet., nn: Vis til tilhøva på staden., en: Refer to the conditions on site.}
      - name: alternative
        type: long_text
        required: true
        max_length: 4000
        label: {nb: "Hva gjøres i stedet?", nn: "Kva blir gjort i staden?", en: "What is done instead?"}
        help: {nb: "Hvordan oppnås samme sikkerhet og kvalitet?", nn: "Korleis blir same tryggleik og kvalitet oppnådd?", en: "How is the same safety and quality reached?"}
      - name: lasting
        type: choice
        required: true
        label: {nb: Dispensasjonen skal gjelde, nn: Dispensasjonen skal gjelde, en: The exemption is to hold}
        help: {nb: En midlertidig dispensasjon har en sluttdato., nn: Ein mellombels dispensasjon har ein sluttdato., en: A temporary exemption has an end date.}
        choices:
          - {value: permanent, label: {nb: Varig, nn: Varig, en: For good}}
          - {value: temporary, label: {nb: Midlertidig, nn: Mellombels, en: For a time}}
      - name: until
        type: date
        role: period_end
        required: true
        shown_when: {lasting: [temporary]}
        label: {nb: Til og med, nn: Til og med, en: Until}
        help: {nb: Siste dag., nn: Siste dag., en: Last day.}
      - block: reference

  - block: attachments_step
    fields:
      - block: attachments
        only: [sketch, photos, other_attachments]
