# Fields for the building permit case (byggesak) that the work belongs to.
fields:
  - name: building_case
    type: text
    max_length: 60
    label: {nb: Saksnummer i byggesaken, nn: Saksnummer i byggjesaka, en: Building case number}
    help:
      nb: Hvis byggesaken er opprettet.
      nn: Om byggjesaka er oppretta.
      en: If the building case exists.
