menu:
  - href: /brukere
    label: users.title
    group: registers
    position: 100
    roles: [firm_registrar, administrator, auditor]
  - href: /sporing
    label: trail.title
    group: archive
    position: 170
    roles: [auditor]
administration:
  - {href: /ansatte, title: staff.title, lead: administration.staff, group: access, position: 130, roles: [administrator, auditor]}
  - {href: /sporing, title: trail.title, lead: administration.trail, group: access, position: 200, roles: [administrator, auditor]}
chapters:
  - {slug: brukere, portal: contractor, group: begin, position: 30}
  - {slug: hjelpe-brukere, portal: operator, group: firms, position: 20}
  - {slug: ansatte, portal: operator, group: running, position: 20}
  - {slug: sporing, portal: operator, group: running, position: 140}
help:
  contractor:
    /brukere: brukere
    /brukere/{person_id}: brukere#hva-rollene-betyr
    /invitasjon/{token}: brukere#legg-til-en-kollega
    /invitasjon/{token}/kode: innlogging#far-du-ikke-koden
    /min-side: varsler
    /min-side/aktivitet: varsler#se-eller-slett-det-vi-har-om-deg
    /min-side/personvern: varsler#se-eller-slett-det-vi-har-om-deg
  operator:
    /ansatte: ansatte
    /ansatte/{person_id}: ansatte#hva-rollene-betyr
    /brukere: hjelpe-brukere
    /brukere/{firm_id}: hjelpe-brukere
    /brukere/{firm_id}/{person_id}: hjelpe-brukere#kommer-ikke-inn
    /invitasjon/{token}: ansatt#logg-inn
    /invitasjon/{token}/kode: ansatt#logg-inn
    /min-side: ansatt
    /min-side/aktivitet: ansatt
    /min-side/personvern: ansatt
    /sporing: sporing
    /ansatte/roller: sporing
permissions:
  read_audit_log: [administrator, auditor]
  manage_staff: [administrator]
  manage_firm_users: [administrator, firm_registrar]
  manage_members: [firm_admin, firm_registrar]
