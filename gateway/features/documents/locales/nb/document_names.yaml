# Display names by document kind. A kind without one is shown by its title.
document_kind:
  SITUASJONSPLAN: Situasjonsplan
  LEDNINGSKART: Ledningskart
  MALSATT_SKISSE: Målsatt skisse
  BUNNLEDNINGSPLAN: Bunnledningsplan
  OVERVANNSPLAN: Overvannsplan
  ARBEIDSVARSLINGSPLAN: Arbeidsvarslingsplan
  KUMKORT: Kumkort
  INNMALING: Innmåling
  FOTO: Bilde
  HENDELSESFOTO: Bilde av hendelse
  PUBLISERT_BILDE: Bilde til publisering
  PUBLISERT_VEDLEGG: Vedlegg til publisering
  RORINSPEKSJON: Rørinspeksjon
  BEREGNING: Beregning
  FDV: FDV-dokumentasjon
  DATABLAD: Datablad
  TOMMEAVTALE: Tømmeavtale
  PROVETAKINGSAVTALE: Prøvetakingsavtale
  ANSVARSRETT: Erklæring om ansvarsrett
  GJENNOMFORINGSPLAN: Gjennomføringsplan
  ERKLARING_GRUNN: Erklæring om rett over annen grunn
  ERKLARING_FELLES: Erklæring om felles ledning
  IG_VEDTAK: Igangsettingstillatelse
  TRYKKPROVE: Trykkprøve
  TETTHETSPROVE: Tetthetsprøve
  DESINFEKSJON: Dokumentasjon av desinfeksjon
  VANNPROVE: Vannprøve
  KS_HMS: KS- og HMS-dokumentasjon
  AVVIK: Avviksmelding
  BANKGARANTI: Bankgaranti
  FERDIGATTEST: Ferdigattest
  FULLMAKT: Fullmakt
documents:
  as_one: Alt i én PDF
  all: "Last ned alle {count} (ZIP)"
  replaced_by: "Erstattet av dok. {number}"
  replaces: "Ny versjon av dok. {number}"
document_record:
  application: Innsendt skjema
  answer: Svar
  message: Beskjed
  appeal: Klage
  outcome: Utfall
  order: Bestilling
  internal: Internt dokument
