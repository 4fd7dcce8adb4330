# The groups of each portal's chapters, in reading order. A group without `roles` is meant for all users.
contractor:
  begin:
    title: {nb: Kom i gang, nn: Kom i gang, en: Getting started}
  apply:
    title: {nb: Søk og meld, nn: Søk og meld, en: Applications and notices}
  follow:
    title: {nb: Følg saken, nn: Følg saka, en: Following the case}
  work:
    title: {nb: Utfør arbeidet, nn: Utfør arbeidet, en: Doing the work}
  around:
    title: {nb: Akutt og nytt, nn: Akutt og nytt, en: Emergencies and news}
  programs:
    title: {nb: Egne programmer, nn: Eigne program, en: Your own software}
operator:
  everybody:
    title: {nb: For alle ansatte, nn: For alle tilsette, en: For all staff}
  cases:
    title: {nb: Saker, nn: Saker, en: Cases}
    roles: [caseworker, approver, archivist]
  zone:
    title: {nb: Arbeid ute, nn: Arbeid ute, en: Work in the field}
    roles: [zone_operator]
  duty:
    title: {nb: Vakt, nn: Vakt, en: On duty}
    roles: [duty_officer]
  firms:
    title: {nb: Foretak og brukere, nn: Føretak og brukarar, en: Firms and users}
    roles: [firm_registrar]
  editor:
    title: {nb: Redaksjon, nn: Redaksjon, en: Publishing}
    roles: [editor]
  running:
    title: {nb: Administrasjon, nn: Administrasjon, en: Administration}
    roles: [administrator, auditor]
