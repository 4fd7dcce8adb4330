administration:
  - {href: /standardtekster, title: standard_texts.title, lead: standard_texts.lead, group: casework, position: 30, roles: [caseworker, approver, zone_operator, duty_officer, archivist, administrator, auditor]}
help:
  operator:
    /standardtekster: saksbehandling#standardtekster-og-sjekklister
    /standardtekster/ny/{kind}: saksbehandling#standardtekster-og-sjekklister
    /standardtekster/{text_id}: saksbehandling#standardtekster-og-sjekklister
