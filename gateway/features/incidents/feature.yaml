menu:
  - href: /hendelser
    label: incidents.title
    group: field
    position: 30
    roles: [duty_officer, administrator, auditor]
    covers: [/ny-hendelse, /tavle]
administration:
  - {href: /skjermer, title: screens.title, lead: screens.lead, group: access, position: 140, roles: [duty_officer, administrator]}
urgent: [/hendelser*, /ny-hendelse, /tavle*, /api/v1/operator/incidents*]
chapters:
  - {slug: akutt, portal: contractor, group: around, position: 10}
  - {slug: vakt, portal: operator, group: duty, position: 10, module: duty_centre}
help:
  contractor:
    /akutt: akutt
    /akutt/{reference}/{secret}: akutt
  operator:
    /hendelser: vakt
    /hendelser/{reference}: vakt#mens-det-pagar
    /ny-hendelse: vakt#nar-noen-ringer-til-deg
    /tavle: vakt#vakttavlen
    /skjermer: vakt#vakttavlen
modules:
  duty_centre:
    - /hendelser
    - /ny-hendelse
    - /tavle*
    - /skjermer*
    - /api/v1/operator/incidents
    - /api/v1/operator/screens*
permissions:
  read_incidents: [duty_officer, administrator, auditor]
  turn_water_on: [duty_officer, zone_operator]
  handle_incidents: [duty_officer]
