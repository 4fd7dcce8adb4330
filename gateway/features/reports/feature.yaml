menu:
  - href: /rapporter
    label: report.menu
    group: registers
    position: 130
    roles: [caseworker, approver, zone_operator, duty_officer, archivist, administrator, auditor]
chapters:
  - {slug: rapporter, portal: operator, group: cases, position: 90}
help:
  operator:
    /rapporter: rapporter
    /statistikk: rapporter
    /vaktstatistikk: rapporter
