menu:
  - {href: /ny-sak, label: register_case.title, position: 171, occasional: [caseworker, approver]}
chapters:
  - {slug: papirsoknader, portal: operator, group: cases, position: 56, module: staff_cases}
  - {slug: palegg, portal: operator, group: cases, position: 57, module: repair_orders}
help:
  operator:
    /ny-sak: papirsoknader
    /ny-sak/{code}: papirsoknader
    /nytt-palegg: palegg
