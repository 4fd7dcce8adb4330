menu:
  - href: /rapporter
    label: report.menu
    position: 140
    daily: [approver]
    occasional: [caseworker, zone_operator, duty_officer, archivist, administrator, auditor]
    covers: [/statistikk]
chapters:
  - {slug: rapporter, portal: operator, group: cases, position: 90}
help:
  operator:
    /rapporter: rapporter
    /statistikk: rapporter
    /vaktstatistikk: rapporter
