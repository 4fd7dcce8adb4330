# Display names by document kind. A kind without one is shown by its title.
document_kind:
  SITUASJONSPLAN: Site plan
  LEDNINGSKART: Pipe map
  MALSATT_SKISSE: Dimensioned sketch
  BUNNLEDNINGSPLAN: Below-ground drainage plan
  OVERVANNSPLAN: Stormwater plan
  ARBEIDSVARSLINGSPLAN: Traffic management plan
  KUMKORT: Manhole card
  INNMALING: Survey
  FOTO: Photo
  HENDELSESFOTO: Incident photo
  PUBLISERT_BILDE: Image for publication
  PUBLISERT_VEDLEGG: Attachment for publication
  RORINSPEKSJON: Pipe inspection
  BEREGNING: Calculation
  FDV: Operation and maintenance documentation
  DATABLAD: Data sheet
  TOMMEAVTALE: Emptying agreement
  PROVETAKINGSAVTALE: Sampling agreement
  ANSVARSRETT: Declaration of responsibility
  GJENNOMFORINGSPLAN: Implementation plan
  ERKLARING_GRUNN: Declaration of rights over third-party land
  ERKLARING_FELLES: Declaration of shared pipe
  IG_VEDTAK: Permit to start work
  TRYKKPROVE: Pressure test
  TETTHETSPROVE: Leak test
  DESINFEKSJON: Disinfection record
  VANNPROVE: Water sample
  KS_HMS: Quality, health and safety documentation
  AVVIK: Deviation report
  BANKGARANTI: Bank guarantee
  FERDIGATTEST: Completion certificate
  FULLMAKT: Power of attorney
documents:
  as_one: All in one PDF
  all: "Download all {count} (ZIP)"
  replaced_by: "Replaced by doc. {number}"
  replaces: "New version of doc. {number}"
document_record:
  application: Submitted form
  answer: Answer
  message: Message
  appeal: Appeal
  outcome: Outcome
  order: Order
  internal: Internal document
