menu:
  - href: /vaktplan
    label: roster.title
    group: field
    position: 70
    roles: [duty_officer, administrator]
chapters:
  - {slug: vaktplan, portal: operator, group: duty, position: 20, module: duty_centre}
help:
  operator:
    /vaktplan: vaktplan
    /vaktplan/varsling: vaktplan#hvem-blir-ringt
modules:
  duty_centre:
    - /vakt*
    - /api/v1/operator/on-call*
    - /api/v1/operator/rosters*
    - /api/v1/operator/overrides*
    - /api/v1/operator/swaps*
    - /api/v1/operator/escalation-plans*
    - /api/v1/operator/shift-notes*
permissions:
  manage_duty: [duty_officer, administrator]
