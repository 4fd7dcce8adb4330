administration:
  - {href: /regler, title: case_rules.title, lead: case_rules.lead, group: casework, position: 50, roles: [caseworker, administrator, auditor]}
chapters:
  - {slug: regler, portal: operator, group: running, position: 70}
help:
  operator:
    /regler: regler
    /regler/ny: regler
    /regler/{rule_id}: regler
permissions:
  edit_case_rules: [administrator]
