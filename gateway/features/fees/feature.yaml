administration:
  - {href: /priser, title: fees.prices, lead: fees.prices_lead, group: fees, position: 70, roles: [administrator]}
  - {href: /fakturagrunnlag, title: fees.basis, lead: fees.basis_lead, group: fees, position: 80, roles: [administrator]}
chapters:
  - {slug: priser-og-faktura, portal: operator, group: running, position: 90, module: fees}
  - {slug: gebyrer, portal: contractor, group: follow, position: 95, module: fees}
help:
  contractor:
    /gebyrer: gebyrer
  operator:
    /priser: priser-og-faktura#prisliste
    /fakturagrunnlag: priser-og-faktura#fakturagrunnlag
modules:
  fees: [/gebyrer, /priser*, /fakturagrunnlag*, /api/v1/operator/prices*]
case_page:
  - {slot: facts, template: shared/parts/case_fee.html, position: 10}
permissions:
  edit_fees: [administrator]
