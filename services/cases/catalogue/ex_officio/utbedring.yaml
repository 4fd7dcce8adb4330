code: UTBEDRING
version: 1
order: 900
class: application
topic: work
lifecycle: repair
title: {nb: Pålegg om utbedring, nn: Pålegg om utbetring, en: Repair order}
summary:
  nb: Vannverket pålegger eieren å utbedre en feil på et privat anlegg.
  nn: Vassverket pålegg eigaren å utbetre ein feil på eit privat anlegg.
  en: The utility orders the owner to repair a fault in a private installation.
for_whom: {nb: Eieren av eiendommen., nn: Eigaren av eigedomen., en: The owner of the property.}
how_long: {nb: Fristen står i brevet., nn: Fristen står i brevet., en: The letter states the deadline.}
professions: [rorlegger]
manual: /hjelp/plugging
deadline: {weeks: =answer_default_weeks}
appeal_weeks: =appeal_weeks
appeal_body: municipal
interim_answer: false
lapse_years: null

steps:
  - key: fault
    title: {nb: Feilen, nn: Feilen, en: The fault}
    intro: {nb: Hvor feilen er og hva den består i., nn: Kvar feilen er og kva han går ut på., en: Where and what the fault is.}
    fields:
      - name: properties
        type: properties
        required: true
        label: {nb: Eiendom, nn: Eigedom, en: Property}
        help: {nb: Eiendommen som har feilen., nn: Eigedomen som har feilen., en: The property that has the fault.}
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
        with: {description: {label: {nb: "Hva er feil?", nn: "Kva er feil?", en: "What is wrong?"}, help: {nb: Teksten står i brevet til eieren., nn: Teksten står i brevet til eigaren., en: The text is in the letter to the owner.}}}

  - key: owner
    title: {nb: Eieren, nn: Eigaren, en: The owner}
    intro: {nb: Hvem som får brevene., nn: Kven som får breva., en: Who gets the letters.}
    fields:
      - block: owner
        only: [owner_name, owner_address, owner_email, owner_mobile]
        with:
          owner_name: {label: {nb: Navn, nn: Namn, en: Name}}
          owner_address: {label: {nb: Postadresse, nn: Postadresse, en: Postal address}}
          owner_email: {label: {nb: E-post, nn: E-post, en: E-mail}}
          owner_mobile: {label: {nb: Mobil, nn: Mobil, en: Mobile}}
