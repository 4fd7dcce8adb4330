menu:
  - {href: /malere, label: meters.title, position: 174, occasional: [caseworker, approver, zone_operator]}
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
