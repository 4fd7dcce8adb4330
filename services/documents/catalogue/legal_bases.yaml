# Legal bases for hiding a document from firms or the public. The firms are parties, so forvaltningsloven sections 18 to
# 19 govern what may be withheld from them; offentleglova governs what may be withheld from the public. A basis cites
# both acts where both apply. Mark an obsolete basis `retired: true`. Never remove one, because existing shieldings
# refer to it.

restrictions:
  UO: {nb: Unntatt offentlighet, nn: Unnateke offentlegheit, en: Exempt from disclosure}
  B: {nb: Begrenset, nn: Avgrensa, en: Restricted}

bases:
  - code: PERSONLIGE_FORHOLD
    restriction: UO
    law: LOV-1967-02-10
    reference: fvl. §[withheld_otherwise], jf. offl. § 13 og fvl. §[personal_secrets]
    title:
      nb: Noens personlige forhold
      nn: Personlege forhold
      en: Somebody's personal circumstances
  - code: FORRETNINGSHEMMELIGHETER
    restriction: UO
    law: LOV-1967-02-10
    reference: fvl. §[withheld_trade_secrets], jf. offl. § 13 og fvl. §[trade_secrets]
    title:
      nb: Andres forretningshemmeligheter
      nn: Forretningsløyndommane til andre
      en: Another's trade secrets
  - code: ORGANINTERNT
    restriction: UO
    law: LOV-1967-02-10
    reference: fvl. §[internal_documents], jf. offl. § 14
    title:
      nb: Utarbeidet for egen saksforberedelse
      nn: Utarbeidd for eiga saksførebuing
      en: Prepared for the utility's own handling
  - code: INNHENTET_UTENFRA
    restriction: UO
    law: LOV-1967-02-10
    reference: fvl. §[external_advice], jf. offl. § 15
    title:
      nb: Innhentet utenfra til intern saksforberedelse
      nn: Henta inn utanfrå til intern saksførebuing
      en: Obtained from others for internal handling
  - code: LOVBRUDD
    restriction: UO
    law: LOV-2006-05-19-16
    reference: offl. § 24 andre ledd, jf. fvl. §[withheld_otherwise]
    title:
      nb: Anmeldelse, rapport eller melding om lovbrudd
      nn: Melding, rapport eller anna dokument om lovbrot
      en: Report of a breach of law
  - code: SIKRING
    restriction: UO
    law: LOV-2006-05-19-16
    reference: offl. § 24 tredje ledd, jf. fvl. §[withheld_otherwise]
    title:
      nb: Innsyn vil lette straffbare handlinger eller utsette noen for fare
      nn: Innsyn vil lette straffbare handlingar eller utsetje nokon for fare
      en: Access would ease crime or put somebody in danger
  - code: FORHANDLING
    restriction: UO
    law: LOV-2006-05-19-16
    reference: offl. § 23 første ledd
    title:
      nb: Det offentliges forhandlingsposisjon
      nn: Forhandlingsposisjonen til det offentlege
      en: The public body's negotiating position
  - code: FODSELSNUMMER
    restriction: UO
    law: LOV-2006-05-19-16
    reference: offl. § 26 femte ledd
    title:
      nb: Fødselsnummer
      nn: Fødselsnummer
      en: National identity number
  - code: SIKKERHETSGRADERT
    restriction: B
    law: LOV-2018-06-01-24
    reference: sikkerhetsloven § 5-4, jf. fvl. §[withheld_for_security] og offl. § 13
    title:
      nb: Sikkerhetsgradert informasjon
      nn: Tryggingsgradert informasjon
      en: Security-classified information
