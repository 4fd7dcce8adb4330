administration:
  - {href: /api-nokler, title: api_keys.title, lead: utility_keys.lead, group: integrations, position: 180, roles: [administrator, auditor]}
help:
  contractor:
    /foretak/api-nokler: egne-programmer
  operator:
    /api-nokler: egne-systemer
permissions:
  manage_utility_keys: [administrator]
