administration:
  - {href: /gjenoppretting, title: restores.title, lead: restores.card, group: portal, position: 245, roles: [administrator]}
help:
  operator:
    /gjenoppretting: drift#etter-en-gjenoppretting
permissions:
  read_restores: [administrator, archivist, duty_officer, caseworker]
