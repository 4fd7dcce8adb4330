# The files that may be uploaded.
# `formats`: extensions, media type, size limit in MiB (below 2048, which no virus scanner accepts), whether pages are
# previewed as images, and whether the file is converted to PDF first.
# `kinds`: the formats allowed for each document kind. A kind that is not listed is treated as ANNET.
# Signed documents (declarations, agreements, guarantees) may not be Office files, which are easy to edit.
# Surveys (innmåling) in SOSI, KOF, GMI and GeoJSON are parsed and checked (`../surveys`); GML and LandXML are only
# stored.

formats:
  pdf:  {extensions: [pdf], media_type: application/pdf, limit: 100, has_pages: true}
  docx: {extensions: [docx], media_type: application/vnd.openxmlformats-officedocument.wordprocessingml.document, limit: 30, has_pages: true, converted: true}
  xlsx: {extensions: [xlsx], media_type: application/vnd.openxmlformats-officedocument.spreadsheetml.sheet, limit: 30, has_pages: true, converted: true}
  odt:  {extensions: [odt], media_type: application/vnd.oasis.opendocument.text, limit: 30, has_pages: true, converted: true}
  ods:  {extensions: [ods], media_type: application/vnd.oasis.opendocument.spreadsheet, limit: 30, has_pages: true, converted: true}
  eml:  {extensions: [eml], media_type: message/rfc822, limit: 50}
  dwg:  {extensions: [dwg], media_type: image/vnd.dwg, limit: 100}
  dxf:  {extensions: [dxf], media_type: image/vnd.dxf, limit: 100, has_pages: true, converted: true}
  tiff: {extensions: [tif, tiff], media_type: image/tiff, limit: 100, has_pages: true}
  jpeg: {extensions: [jpg, jpeg], media_type: image/jpeg, limit: 30, has_pages: true}
  png:  {extensions: [png], media_type: image/png, limit: 30, has_pages: true}
  heic: {extensions: [heic, heif], media_type: image/heic, limit: 30, has_pages: true}
  sosi: {extensions: [sos, sosi], media_type: text/plain, limit: 500}
  kof:  {extensions: [kof], media_type: text/plain, limit: 500}
  gmi:  {extensions: [gmi], media_type: text/plain, limit: 500}
  geojson: {extensions: [geojson, json], media_type: application/geo+json, limit: 500}
  gml:  {extensions: [gml], media_type: application/gml+xml, limit: 500}
  landxml: {extensions: [xml, landxml], media_type: application/xml, limit: 500}
  mov:  {extensions: [mov], media_type: video/quicktime, limit: 2047}
  mp4:  {extensions: [mp4, m4v], media_type: video/mp4, limit: 2047}

groups:
  paper: [pdf]
  office: [docx, xlsx, odt, ods]
  mail: [eml]
  drawing: [pdf, dwg, dxf, tiff, jpeg, png]
  photo: [jpeg, png, heic, pdf]
  picture: [jpeg, png, heic]
  survey: [sosi, kof, gmi, geojson, gml, landxml, dxf, pdf]
  video: [mp4, mov, pdf]

kinds:
  ANNET: [paper, drawing, photo, survey, video, office, mail]
  SITUASJONSPLAN: [drawing]
  LEDNINGSKART: [drawing, survey]
  MALSATT_SKISSE: [drawing, photo]
  BUNNLEDNINGSPLAN: [drawing]
  OVERVANNSPLAN: [drawing]
  ARBEIDSVARSLINGSPLAN: [drawing, office]
  KUMKORT: [drawing, photo, survey, office]
  INNMALING: [survey]
  FOTO: [photo]
  HENDELSESFOTO: [picture]
  PUBLISERT_BILDE: [picture]
  PUBLISERT_VEDLEGG: [paper]
  RORINSPEKSJON: [video]
  BEREGNING: [paper, office]
  FDV: [drawing, office]
  DATABLAD: [paper, office]
  TOMMEAVTALE: [paper]
  PROVETAKINGSAVTALE: [paper]
  ANSVARSRETT: [paper]
  GJENNOMFORINGSPLAN: [paper, office]
  ERKLARING_GRUNN: [paper, photo]
  ERKLARING_FELLES: [paper, photo]
  IG_VEDTAK: [paper]
  TRYKKPROVE: [paper, photo, office]
  TETTHETSPROVE: [paper, photo, office]
  DESINFEKSJON: [paper, photo, office]
  VANNPROVE: [paper, photo, office]
  KS_HMS: [paper, office]
  AVVIK: [paper, photo, office]
  BANKGARANTI: [paper]
  FERDIGATTEST: [paper]
  FULLMAKT: [paper, photo]

# The title that a firm's upload gets in the journal. Other kinds are named after the file.
titles:
  SITUASJONSPLAN: Situasjonsplan
  LEDNINGSKART: Ledningskart
  MALSATT_SKISSE: Målsatt skisse
  BUNNLEDNINGSPLAN: Bunnledningsplan
  OVERVANNSPLAN: Overvannsplan
  ARBEIDSVARSLINGSPLAN: Arbeidsvarslingsplan
  KUMKORT: Kumkort
  INNMALING: Innmåling
  FOTO: Bilde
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
