administration:
  - {href: /enheter, title: units.title, lead: units.lead, group: casework, position: 90, roles: [administrator]}
chapters:
  - {slug: uttalelser, portal: operator, group: cases, position: 50}
help:
  operator:
    /saker/{case_id}/uttalelser: uttalelser
    /enheter: uttalelser#enheter
    /enheter/{unit_id}: uttalelser#enheter
    /uttalelser: uttalelser
permissions:
  edit_units: [administrator]
