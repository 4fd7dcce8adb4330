administration:
  - {href: /oppsett/eier, title: owner.types, lead: owner.types_lead, group: casework, position: 95, roles: [administrator]}
chapters:
  - {slug: eierens-bekreftelse, portal: contractor, group: follow, position: 95, module: owner_links}
  - {slug: eieren, portal: operator, group: cases, position: 55, module: owner_links}
help:
  contractor:
    /eier/{secret}: eierens-bekreftelse
  operator:
    /oppsett/eier: eieren
