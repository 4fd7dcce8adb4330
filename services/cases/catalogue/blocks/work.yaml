# Fields for the firm's own description of the work.
fields:
  - name: description
    type: long_text
    required: true
    max_length: 4000
    label: {nb: Beskrivelse av arbeidet, nn: Skildring av arbeidet, en: Description of the work}
    help:
      nb: Hva skal gjøres, hvor og hvordan?
      nn: Kva skal gjerast, kvar og korleis?
      en: What will be done, where and how?
  - name: building_kind
    type: choice
    required: true
    label: {nb: Type bygg, nn: Type bygg, en: Kind of building}
    help:
      nb: Velg det som utgjør mest av arealet.
      nn: Vel det som utgjer mest av arealet.
      en: Choose what makes up most of the area.
    choices: building_kind
  - name: dwelling_units
    type: number
    whole: true
    required: true
    minimum: 0
    maximum: 10000
    label: {nb: Antall boenheter, nn: Tal på bueiningar, en: Number of dwellings}
    help:
      nb: Etter at tiltaket er ferdig.
      nn: Etter at tiltaket er ferdig.
      en: When the project is finished.
  - name: floor_area
    type: number
    minimum: 0
    maximum: 1000000
    unit: m²
    label: {nb: Bruksareal (BRA), nn: Bruksareal (BRA), en: Usable floor area}
    help:
      nb: Samlet bruksareal etter at tiltaket er ferdig.
      nn: Samla bruksareal etter at tiltaket er ferdig.
      en: Total usable area when the project is finished.
