menu:
  - href: /i-dag
    label: today.title
    position: 10
    daily: [editor, archivist, firm_registrar, administrator]
help:
  operator:
    /i-dag: ansatt#startsiden-og-menyen
