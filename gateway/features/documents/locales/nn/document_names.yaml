# Display names by document kind. A kind without one is shown by its title.
document_kind:
  SITUASJONSPLAN: Situasjonsplan
  LEDNINGSKART: Leidningskart
  MALSATT_SKISSE: Målsett skisse
  BUNNLEDNINGSPLAN: Botnleidningsplan
  OVERVANNSPLAN: Overvassplan
  ARBEIDSVARSLINGSPLAN: Arbeidsvarslingsplan
  KUMKORT: Kumkort
  INNMALING: Innmåling
  FOTO: Bilete
  HENDELSESFOTO: Bilete av hending
  PUBLISERT_BILDE: Bilete til publisering
  PUBLISERT_VEDLEGG: Vedlegg til publisering
  RORINSPEKSJON: Røyrinspeksjon
  BEREGNING: Berekning
  FDV: FDV-dokumentasjon
  DATABLAD: Datablad
  TOMMEAVTALE: Tømmeavtale
  PROVETAKINGSAVTALE: Prøvetakingsavtale
  ANSVARSRETT: Erklæring om ansvarsrett
  GJENNOMFORINGSPLAN: Gjennomføringsplan
  ERKLARING_GRUNN: Erklæring om rett over annan grunn
  ERKLARING_FELLES: Erklæring om felles leidning
  IG_VEDTAK: Igangsetjingsløyve
  TRYKKPROVE: Trykkprøve
  TETTHETSPROVE: Tettleiksprøve
  DESINFEKSJON: Dokumentasjon av desinfeksjon
  VANNPROVE: Vassprøve
  KS_HMS: KS- og HMS-dokumentasjon
  AVVIK: Avviksmelding
  BANKGARANTI: Bankgaranti
  FERDIGATTEST: Ferdigattest
  FULLMAKT: Fullmakt
documents:
  as_one: Alt i éin PDF
  all: "Last ned alle {count} (ZIP)"
  replaced_by: "Erstatta av dok. {number}"
  replaces: "Ny versjon av dok. {number}"
document_record:
  application: Innsendt skjema
  answer: Svar
  message: Beskjed
  appeal: Klage
  outcome: Utfall
  order: Bestilling
  internal: Internt dokument
