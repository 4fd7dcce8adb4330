# The demo utility's own case type, whose last questions are asked only inside a restricted area.
code: GRAV
version: 1001
order: 45
class: notice
topic: work
lifecycle: notice
title: {nb: Graving nær ledninger, nn: Graving nær leidningar, en: Digging near pipes}
summary:
  nb: Melding om graving nær våre ledninger. Prøv med Eksempelveien 14, som ligger i en sikringssone.
  nn: Melding om graving nær leidningane våre. Prøv med Eksempelveien 14, som ligg i ei sikringssone.
  en: Notice of digging near our pipes. Try Eksempelveien 14, which is in a protection zone.
for_whom: {nb: Foretak som skal grave., nn: Føretak som skal grave., en: Firms that will dig.}
how_long: {nb: "Svar innen {time}.", nn: "Svar innan {time}.", en: "Answer within {time}."}
professions: [rorlegger, entreprenor]
manual: /hjelp/ledningskart
deadline: {weeks: 2}
letters: [receipt, deficiency, decision]
work:
  orders: [inspection]
steps:
  - block: property
  - key: route
    title: {nb: Grøfta, nn: Grøfta, en: The trench}
    fields:
      - name: route
        type: line
        label: {nb: Trasé, nn: Trasé, en: Route}
        help: {nb: Tegn hvor dere skal grave., nn: Teikn kvar de skal grave., en: Draw where you will dig.}
      - name: in_protection_zone
        type: yes_no
        touches: sikringssoner
        required: true
        label:
          nb: Berører arbeidet en sikringssone for drikkevann?
          nn: Rører arbeidet ved ei sikringssone for drikkevatn?
          en: Does the work touch a drinking water protection zone?
      - name: spill_measures
        type: long_text
        max_length: 2000
        required: true
        shown_when: {in_protection_zone: ["yes"]}
        label:
          nb: Hvordan hindrer dere søl av olje og drivstoff?
          nn: Korleis hindrar de søl av olje og drivstoff?
          en: How will you prevent spills of oil and fuel?
