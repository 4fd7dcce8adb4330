# Attachment types: code, name and accepted media types. The codes follow the common core block of all case types; the
# archive maps them to its own document types. Signed documents use the `paper` media group.
media:
  paper: [application/pdf]
  document:
    [application/pdf, application/vnd.openxmlformats-officedocument.wordprocessingml.document,
    application/vnd.openxmlformats-officedocument.spreadsheetml.sheet, application/vnd.oasis.opendocument.text,
    application/vnd.oasis.opendocument.spreadsheet]
  drawing: [application/pdf, image/png, image/jpeg, image/vnd.dwg, image/vnd.dxf]
  photo: [image/jpeg, image/png, image/heic, application/pdf]
  survey: [text/plain, application/geo+json, application/pdf]
  any:
    [application/pdf, image/png, image/jpeg, image/heic, image/vnd.dwg, image/vnd.dxf,
    application/vnd.openxmlformats-officedocument.wordprocessingml.document,
    application/vnd.openxmlformats-officedocument.spreadsheetml.sheet, application/vnd.oasis.opendocument.text,
    application/vnd.oasis.opendocument.spreadsheet]

attachments:
  SITUASJONSPLAN:
    media: drawing
    label: {nb: Situasjonsplan, nn: Situasjonsplan, en: Site plan}
  LEDNINGSKART:
    media: drawing
    label: {nb: Ledningskart (VA-kart), nn: Leidningskart (VA-kart), en: Pipe map}
  MALSATT_SKISSE:
    media: drawing
    label: {nb: Målsatt skisse, nn: Målsett skisse, en: Sketch with measurements}
  BUNNLEDNINGSPLAN:
    media: drawing
    label: {nb: Bunnledningsplan, nn: Botnleidningsplan, en: Plan of pipes under the building}
  OVERVANNSPLAN:
    media: drawing
    label: {nb: Overvannsplan, nn: Overvassplan, en: Stormwater plan}
  BEREGNING:
    media: document
    label: {nb: Beregning, nn: Berekning, en: Calculation}
  FDV:
    media: document
    label:
      nb: FDV-dokumentasjon (forvaltning, drift og vedlikehold)
      nn: FDV-dokumentasjon (forvaltning, drift og vedlikehald)
      en: Operation and maintenance documentation
  DATABLAD:
    media: document
    label: {nb: Datablad, nn: Datablad, en: Data sheet}
  TOMMEAVTALE:
    media: paper
    label: {nb: Tømmeavtale, nn: Tømmeavtale, en: Emptying agreement}
  PROVETAKINGSAVTALE:
    media: paper
    label: {nb: Prøvetakingsavtale, nn: Prøvetakingsavtale, en: Sampling agreement}
  ANSVARSRETT:
    media: paper
    label: {nb: Erklæring om ansvarsrett, nn: Erklæring om ansvarsrett, en: Declaration of responsibility}
  GJENNOMFORINGSPLAN:
    media: document
    label: {nb: Gjennomføringsplan, nn: Gjennomføringsplan, en: Implementation plan}
  ERKLARING_GRUNN:
    media: paper
    label:
      nb: Erklæring om rett over annen grunn
      nn: Erklæring om rett over annan grunn
      en: Declaration of right across other land
  ERKLARING_FELLES:
    media: paper
    label:
      nb: Erklæring om felles ledning
      nn: Erklæring om felles leidning
      en: Declaration of shared pipe
  IG_VEDTAK:
    media: paper
    label: {nb: Igangsettingstillatelse, nn: Igangsetjingsløyve, en: Permit to start work}
  FOTO:
    media: photo
    label: {nb: Bilder, nn: Bilete, en: Photos}
  INNMALING:
    media: survey
    label: {nb: Innmåling, nn: Innmåling, en: Survey}
  KUMKORT:
    media: any
    label: {nb: Kumkort, nn: Kumkort, en: Manhole card}
  RORINSPEKSJON:
    media: paper
    label: {nb: Rapport fra rørinspeksjon, nn: Rapport frå røyrinspeksjon, en: Pipe inspection report}
  TRYKKPROVE:
    media: document
    label: {nb: Trykkprøve, nn: Trykkprøve, en: Pressure test}
  TETTHETSPROVE:
    media: document
    label: {nb: Tetthetsprøve, nn: Tettleiksprøve, en: Leak test}
  DESINFEKSJON:
    media: document
    label: {nb: Dokumentasjon av desinfeksjon, nn: Dokumentasjon av desinfeksjon, en: Record of disinfection}
  VANNPROVE:
    media: document
    label: {nb: Vannprøve, nn: Vassprøve, en: Water sample}
  KS_HMS:
    media: document
    label: {nb: KS- og HMS-dokumentasjon, nn: KS- og HMS-dokumentasjon, en: Quality and safety documentation}
  AVVIK:
    media: document
    label: {nb: Avviksmelding, nn: Avviksmelding, en: Deviation report}
  BANKGARANTI:
    media: paper
    label: {nb: Bankgaranti, nn: Bankgaranti, en: Bank guarantee}
  FERDIGATTEST:
    media: paper
    label: {nb: Ferdigattest, nn: Ferdigattest, en: Certificate of completion}
  ARBEIDSVARSLINGSPLAN:
    media: any
    label: {nb: Arbeidsvarslingsplan, nn: Arbeidsvarslingsplan, en: Traffic handling plan}
  FULLMAKT:
    media: paper
    label: {nb: Fullmakt, nn: Fullmakt, en: Power of attorney}
  ANNET:
    media: any
    label: {nb: Andre vedlegg, nn: Andre vedlegg, en: Other attachments}
