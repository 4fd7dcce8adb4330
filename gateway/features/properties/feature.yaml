menu:
  - href: /eiendommer
    label: property_page.menu
    group: registers
    position: 110
    roles: [caseworker, approver, zone_operator, duty_officer, archivist, administrator, auditor]
help:
  contractor:
    /eiendommer: finne-saker#alt-pa-en-eiendom
    /eiendommer/{key}: finne-saker#alt-pa-en-eiendom
  operator:
    /eiendommer: finne-i-koen#alt-pa-en-eiendom
    /eiendommer/{key}: finne-i-koen#alt-pa-en-eiendom
