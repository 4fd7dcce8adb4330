menu:
  - href: /malere
    label: meters.title
    group: registers
    position: 120
    roles: [caseworker, approver, zone_operator, administrator]
administration:
  - {href: /malere, title: meters.title, lead: meters.lead, group: fees, position: 125, roles: [administrator]}
chapters:
  - {slug: malerregister, portal: operator, group: running, position: 95, module: meters}
help:
  operator:
    /malere: malerregister
    /malere/import: malerregister
    /malere/{number}: malerregister
modules:
  meters: [/malere*]
case_page:
  - {slot: operator_status, template: operator/parts/meter_warnings.html, position: 20}
  - {slot: operator_task, template: shared/parts/meter_work.html, position: 20}
  - {slot: contractor_main, template: shared/parts/meter_work.html, position: 10}
