administration:
  - {href: /malere, title: meters.title, lead: meters.lead, group: fees, position: 125, roles: [administrator]}
chapters:
  - {slug: malerregister, portal: operator, group: running, position: 95, module: meters}
help:
  operator:
    /malere: malerregister
    /malere/import: malerregister
modules:
  meters: [/malere*]
case_page:
  - {slot: operator_status, template: operator/parts/meter_warnings.html, position: 20}
