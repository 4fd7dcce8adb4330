# Repeating groups that list each pipe and manhole of the work.
fields:
  - name: pipes
    type: rows
    required: true
    most: 40
    label: {nb: Ledninger, nn: Leidningar, en: Pipes}
    help:
      nb: Én rad for hver ledning eller strekning med samme dimensjon og materiale.
      nn: Éi rad for kvar leidning eller strekning med same dimensjon og materiale.
      en: One row for each pipe or stretch of the same diameter and material.
    columns:
      - {name: service, type: choice, required: true, label: {nb: Ledning, nn: Leidning, en: Pipe}, choices: pipe_service}
      - {name: dimension, type: number, whole: true, required: true, minimum: 10, maximum: 3000, unit: mm, label: {nb: Utvendig dimensjon, nn: Utvendig dimensjon, en: Outer diameter}}
      - {name: material, type: choice, required: true, label: {nb: Materiale, nn: Materiale, en: Material}, choices: pipe_material}
      - {name: length, type: number, minimum: 0, maximum: 50000, unit: m, label: {nb: Lengde, nn: Lengd, en: Length}}
  - name: manholes
    type: rows
    most: 60
    label: {nb: Kummer, nn: Kummar, en: Manholes}
    help:
      nb: Nye kummer og kummer det kobles til. La stå tomt hvis det ikke er noen.
      nn: Nye kummar og kummar det blir kopla til. Lat stå tomt om det ikkje er nokon.
      en: New manholes and those connected to. Leave empty if there are none.
    columns:
      - {name: number, type: text, required: true, max_length: 40, label: {nb: Kumnummer, nn: Kumnummer, en: Manhole number}}
      - {name: purpose, type: choice, required: true, label: {nb: Type kum, nn: Type kum, en: Kind of manhole}, choices: manhole_kind}
      - {name: diameter, type: number, whole: true, minimum: 200, maximum: 5000, unit: mm, label: {nb: Diameter, nn: Diameter, en: Diameter}}
      - {name: is_new, type: yes_no, required: true, label: {nb: "Ny kum?", nn: "Ny kum?", en: "New manhole?"}}
