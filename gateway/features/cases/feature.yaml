menu:
  - href: /
    label: queue.title
    position: 20
    roles: [caseworker, approver, zone_operator, duty_officer, archivist, administrator, auditor]
    covers: [/saker, /ny-sak, /fordel, /fravar, /brev-til-post]
chapters:
  - {slug: finne-saker, portal: contractor, group: follow, position: 10}
  - {slug: mangelbrev, portal: contractor, group: follow, position: 20}
  - {slug: skrive-til-oss, portal: contractor, group: follow, position: 30}
  - {slug: flere-foretak, portal: contractor, group: follow, position: 40}
  - {slug: under-saken, portal: contractor, group: follow, position: 60}
  - {slug: saksbehandling, portal: operator, group: cases, position: 10}
  - {slug: finne-i-koen, portal: operator, group: cases, position: 20}
  - {slug: klage-og-frister, portal: operator, group: cases, position: 70}
help:
  contractor:
    /saker: finne-saker
    /saker/invitasjoner: flere-foretak#svar-pa-en-invitasjon
    /saker/{case_id}: finne-saker#hva-betyr-statusen
    /saker/{case_id}/kart: finne-saker
    /saker/{case_id}/versjoner: finne-saker#brev-og-dokumenter
  operator:
    /: finne-i-koen#fanene-og-soket
    /fordel: finne-i-koen#flytt-eller-fordel-en-sak
    /fravar: saksbehandling#nar-en-godkjenner-er-borte
    /saker/{case_id}: saksbehandling#gangen-i-en-sak
    /saker/{case_id}/kart: saksbehandling
    /saker/{case_id}/rett-foretak: saksbehandling#rett-eller-bytt-foretak
    /saker/{case_id}/versjoner: saksbehandling
    /ubesvarte: finne-i-koen#mangelbrev-ingen-har-svart-pa
permissions:
  decide_cases: [approver]
  submit_cases: [firm_admin, applicant]
  handle_cases: [caseworker, approver]
  take_cases: [caseworker]
  register_absences: [approver, administrator]
  route_cases: [caseworker, approver, zone_operator]
