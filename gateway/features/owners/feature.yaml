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
modules:
  owner_links: [/oppsett/eier]
case_page:
  - {slot: contractor_main, template: shared/parts/owner.html, position: 20}
  - {slot: operator_side, template: shared/parts/owner.html, position: 20}
  - {slot: receipt, template: shared/parts/owner.html, position: 20}
