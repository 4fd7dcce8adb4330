menu:
  - href: /i-dag
    label: today.title
    position: 10
    covers: [/dokumentasjon, /uttalelser, /plikter, /mer-tid, /ubesvarte, /klager-uten-vedtak]
help:
  operator:
    /i-dag: ansatt#startsiden-og-menyen
