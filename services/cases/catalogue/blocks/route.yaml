# Field for the planned pipe route, drawn on the map.
fields:
  - name: route
    type: line
    label: {nb: Trasé, nn: Trasé, en: Route}
    help:
      nb: Tegn hvor ledningene skal ligge. Det kommer i tillegg til plantegningene.
      nn: Teikn kvar leidningane skal liggje. Det kjem i tillegg til planteikningane.
      en: Draw where the pipes will lie. It comes in addition to the plans.
