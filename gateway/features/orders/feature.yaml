menu:
  - href: /bestillinger
    label: orders.title
    group: field
    position: 40
    roles: [caseworker, approver, zone_operator, duty_officer, administrator]
  - href: /dagens-jobber
    label: day.title
    group: field
    position: 50
    roles: [zone_operator, duty_officer]
chapters:
  - {slug: bestille, portal: contractor, group: work, position: 10, module: orders}
  - {slug: bestillinger, portal: operator, group: zone, position: 10, module: orders}
help:
  contractor:
    /bestillinger: bestille
    /bestillinger/{order_id}: bestille#endre-eller-avbestill
    /saker/{case_id}/bestill: bestille#slik-bestiller-du
  operator:
    /bestillinger: bestillinger
    /bestillinger/haster: bestillinger#nar-et-foretak-ringer-og-det-haster
    /bestillinger/regler: bestillinger#frister-tider-og-arbeidslag
    /bestillinger/{order_id}: bestillinger#svar-pa-bestillinger
    /dagens-jobber: bestillinger#nar-dere-er-ute
modules:
  duty_centre: [/bestillinger/haster/uten-foretak]
  orders:
    - /bestillinger
    - /bestillinger/haster*
    - /bestillinger/regler
    - /dagens-jobber
    - /saker/*/bestill
    - /api/v1/order-kinds*
    - /api/v1/orders/urgent
    - /api/v1/operator/order-rules
permissions:
  set_order_limits: [administrator]
  set_order_rules: [administrator, zone_operator]
  register_urgent_orders: [duty_officer, zone_operator]
