# The chapters of each portal, grouped by task and in reading order. Each name is a Markdown file in every
# language. `roles` lists the roles that a group is meant for; without it the group is for all users.
contractor:
  begin:
    title: {nb: Kom i gang, nn: Kom i gang, en: Getting started}
    chapters: [kom-i-gang, innlogging, brukere, foretaket]
  apply:
    title: {nb: Søk og meld, nn: Søk og meld, en: Applications and notices}
    chapters:
      - sende-inn
      - vedlegg
      - rorleggermelding
      - forhandsuttalelse
      - ledningskart
      - tilknytning
      - plugging
      - vannmaler
      - hovedledninger
      - paslipp-fett
      - paslipp-olje
      - utslipp
      - vannposter
  follow:
    title: {nb: Følg saken, nn: Følg saka, en: Following the case}
    chapters: [finne-saker, mangelbrev, skrive-til-oss, flere-foretak, foresporsler, under-saken, varsler]
  work:
    title: {nb: Utfør arbeidet, nn: Utfør arbeidet, en: Doing the work}
    chapters: [bestille, arbeidet, ferdigbrev, pa-telefonen, plikter, kalender]
  around:
    title: {nb: Akutt og nytt, nn: Akutt og nytt, en: Emergencies and news}
    chapters: [akutt, folge-med, fagdager]
  programs:
    title: {nb: Egne programmer, nn: Eigne program, en: Your own software}
    chapters: [egne-programmer]
operator:
  everybody:
    title: {nb: For alle ansatte, nn: For alle tilsette, en: For all staff}
    chapters: [ansatt]
  cases:
    title: {nb: Saker, nn: Saker, en: Cases}
    roles: [caseworker, approver, archivist]
    chapters: [saksbehandling, finne-i-koen, dokumenter, innsyn, uttalelser, mer-tid, klage-og-frister, kontrollere, rapporter]
  zone:
    title: {nb: Arbeid ute, nn: Arbeid ute, en: Work in the field}
    roles: [zone_operator]
    chapters: [bestillinger, driftsmeldinger]
  duty:
    title: {nb: Vakt, nn: Vakt, en: On duty}
    roles: [duty_officer]
    chapters: [vakt, vaktplan]
  firms:
    title: {nb: Foretak og brukere, nn: Føretak og brukarar, en: Firms and users}
    roles: [firm_registrar]
    chapters: [foretak, hjelpe-brukere]
  editor:
    title: {nb: Redaksjon, nn: Redaksjon, en: Publishing}
    roles: [editor]
    chapters: [nyheter, arrangere-fagdag, hjelpesider, kontaktpunkter]
  running:
    title: {nb: Administrasjon, nn: Administrasjon, en: Administration}
    roles: [administrator, auditor]
    chapters: [ta-i-bruk, ansatte, sakstyper, sakstype-format, soner, kartlag, regler, ordlyd, priser-og-faktura, egne-systemer, nedetid, drift, feilmeldinger, sporing]
