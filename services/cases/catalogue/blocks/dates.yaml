# Fields for the planned dates of the work.
fields:
  - name: planned_start
    type: date
    required: true
    label: {nb: Ønsket oppstart, nn: Ønskt oppstart, en: Planned start}
    help:
      nb: Første dag med arbeid på stedet.
      nn: Første dag med arbeid på staden.
      en: First day of work on site.
  - name: planned_end
    type: date
    label: {nb: Forventet ferdig, nn: Venta ferdig, en: Expected completion}
    help:
      nb: Omtrentlig dato er nok.
      nn: Omtrentleg dato er nok.
      en: An approximate date is enough.
rules:
  - kind: order
    fields: [planned_start, planned_end]
    says:
      nb: Arbeidet kan ikke være ferdig før det har startet.
      nn: Arbeidet kan ikkje vere ferdig før det har starta.
      en: The work cannot be finished before it has started.
