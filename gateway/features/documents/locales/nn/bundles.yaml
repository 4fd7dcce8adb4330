bundle:
  mark: SKJERMA
  replaced: ERSTATTA
  untitled: Skjerma dokument
  omitted: Utelatne dokument
  omitted_lead: Desse dokumenta er skjerma og difor ikkje med. Kvar linje viser nummer, dato, tittel og heimel.
  zip_without: ZIP utan skjerma
  pdf_without: Éin PDF utan skjerma
  without_help: Skjerma dokument er utelatne og lista med heimel. Interne dokument som ikkje er skjerma, er med.
  with_shielded: Last ned med skjerma dokument
  with_help: Berre til intern bruk. Skjerma dokument er merkte SKJERMA i filnamnet, i innhaldslista og på kvar side i samle-PDF-en.
