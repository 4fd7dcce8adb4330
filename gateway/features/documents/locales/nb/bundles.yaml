bundle:
  mark: SKJERMET
  replaced: ERSTATTET
  untitled: Skjermet dokument
  omitted: Utelatte dokumenter
  omitted_lead: Disse dokumentene er skjermet og derfor ikke med. Hver linje viser nummer, dato, tittel og hjemmel.
  zip_without: ZIP uten skjermede
  pdf_without: Én PDF uten skjermede
  without_help: Skjermede dokumenter er utelatt og listet med hjemmel. Interne dokumenter som ikke er skjermet, er med.
  with_shielded: Last ned med skjermede dokumenter
  with_help: Bare til internt bruk. Skjermede dokumenter er merket SKJERMET i filnavnet, i innholdslisten og på hver side i samle-PDF-en.
