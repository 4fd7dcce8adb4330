menu:
  - href: /palegg
    label: repair.list
    group: field
    position: 80
    roles: [caseworker, approver, zone_operator, duty_officer]
    covers: [/nytt-palegg]
case_page:
  - {slot: operator_status, template: operator/parts/repair_status.html, position: 10}
  - {slot: operator_status, template: shared/parts/repair_notice.html, position: 11}
  - {slot: operator_task, template: operator/parts/repair_order.html, position: 10}
  - {slot: contractor_status, template: shared/parts/repair_notice.html, position: 20}
  - {slot: receipt, template: shared/parts/repair_notice.html, position: 10}
  - {slot: draft, template: shared/parts/repair_notice.html, position: 10}
  - {slot: no_hits, template: contractor/parts/repair_search.html, position: 10}
modules:
  repair_orders: [/palegg, /nytt-palegg]
chapters:
  - {slug: palegg, portal: operator, group: cases, position: 57, module: repair_orders}
  - {slug: arbeid-etter-palegg, portal: contractor, group: follow, position: 96, module: repair_orders}
help:
  contractor:
    /palegg: arbeid-etter-palegg
  operator:
    /palegg: palegg
    /nytt-palegg: palegg
permissions:
  start_repair_orders: [caseworker, approver, zone_operator, duty_officer]
