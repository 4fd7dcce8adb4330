administration:
  - {href: /soner, title: zones.title, lead: administration.zones, group: casework, position: 40}
chapters:
  - {slug: soner, portal: operator, group: running, position: 50}
help:
  operator:
    /soner: soner
permissions:
  edit_zones: [administrator]
