chapters:
  - {slug: palegg, portal: operator, group: cases, position: 57, module: repair_orders}
help:
  operator:
    /nytt-palegg: palegg
modules:
  repair_orders: [/nytt-palegg]
case_page:
  - {slot: operator_status, template: operator/parts/repair_status.html, position: 10}
  - {slot: operator_task, template: operator/parts/repair_order.html, position: 10}
