administration:
  - {href: /malere, title: meters.title, lead: meters.lead, group: fees, position: 125, roles: [administrator]}
chapters:
  - {slug: malerregister, portal: operator, group: running, position: 95, module: meters}
help:
  operator:
    /malere: malerregister
    /malere/import: malerregister
