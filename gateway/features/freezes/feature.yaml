administration:
  - {href: /nedetid, title: freezes.title, lead: administration.freezes, group: casework, position: 100}
chapters:
  - {slug: nedetid, portal: operator, group: running, position: 110}
help:
  operator:
    /nedetid: nedetid
    /nedetid/{freeze_id}: nedetid
permissions:
  plan_freezes: [administrator]
  grant_exemptions: [zone_operator, approver]
