menu:
  - href: /foretak
    label: firms.title
    group: registers
    position: 90
    roles: [firm_registrar, administrator, auditor]
    covers: [/kompetanse]
chapters:
  - {slug: foretaket, portal: contractor, group: begin, position: 40}
  - {slug: foretak, portal: operator, group: firms, position: 10}
help:
  contractor:
    /finn-firma: kom-i-gang#er-foretaket-registrert
    /foretak/bekreft: foretaket#endre-navn-adresser-og-fagomrader
    /foretak/epost: foretaket#endre-navn-adresser-og-fagomrader
    /foretaket: foretaket
    /foretaket/kompetanse: foretaket#sertifikater-og-kompetanse
    /foretaket/verk: foretaket#sok-godkjenning-hos-flere-vannverk
    /registrer: kom-i-gang#registrer-foretaket
    /registrer/{registration_id}: kom-i-gang#registrer-foretaket
    /registrer/{registration_id}/epost: kom-i-gang#registrer-foretaket
  operator:
    /foretak: foretak
    /foretak/{firm_id}: foretak#godkjenn-eller-avsla
    /kompetanse: foretak#kontroller-kompetanse
permissions:
  administer_firm: [firm_admin]
  approve_firms: [firm_registrar]
