# What a document is, by the code of its kind; one without a name here goes by its title.
document_kind:
  SITUASJONSPLAN: Site plan
  LEDNINGSKART: Pipe map
  MALSATT_SKISSE: Sketch with measurements
  BUNNLEDNINGSPLAN: Plan of pipes under the building
  OVERVANNSPLAN: Stormwater plan
  ARBEIDSVARSLINGSPLAN: Traffic handling plan
  KUMKORT: Manhole card
  INNMALING: Survey
  FOTO: Photo
  HENDELSESFOTO: Photo of an incident
  PUBLISERT_BILDE: Picture to publish
  PUBLISERT_VEDLEGG: Attachment to publish
  RORINSPEKSJON: Pipe inspection
  BEREGNING: Calculation
  FDV: Operation and maintenance documentation
  DATABLAD: Data sheet
  TOMMEAVTALE: Emptying agreement
  PROVETAKINGSAVTALE: Sampling agreement
  ANSVARSRETT: Declaration of responsibility
  GJENNOMFORINGSPLAN: Implementation plan
  ERKLARING_GRUNN: Declaration of right across other land
  ERKLARING_FELLES: Declaration of shared pipe
  IG_VEDTAK: Permit to start work
  TRYKKPROVE: Pressure test
  TETTHETSPROVE: Leak test
  DESINFEKSJON: Record of disinfection
  VANNPROVE: Water sample
  KS_HMS: Quality and safety documentation
  AVVIK: Deviation report
  BANKGARANTI: Bank guarantee
  FERDIGATTEST: Certificate of completion
  FULLMAKT: Power of attorney
documents:
  as_one: All in one PDF
  all: "Download all {count} (ZIP)"
  replaced_by: "Replaced by doc. {number}"
  replaces: "New version of doc. {number}"
