# Fields for how stormwater is handled.
fields:
  - name: stormwater_solution
    type: choice
    required: true
    label: {nb: Løsning for overvann, nn: Løysing for overvatn, en: Stormwater solution}
    help:
      nb: Overvann skal som hovedregel håndteres på egen grunn.
      nn: Overvatn skal som hovudregel handterast på eigen grunn.
      en: As a rule stormwater is handled on the property.
    choices: stormwater
  - name: stormwater_quantity
    type: number
    required: true
    minimum: 0
    maximum: 10000
    unit: l/s
    shown_when: {stormwater_solution: [delayed, direct]}
    label: {nb: Påslipp av overvann, nn: Påslepp av overvatn, en: Stormwater discharge}
    help:
      nb: Største mengde til offentlig nett.
      nn: Største mengd til offentleg nett.
      en: The largest quantity to the public network.
