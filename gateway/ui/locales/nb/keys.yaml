keys:
  title: Hurtigtaster
  next: Neste sak i køen
  previous: Forrige sak i køen
  select: Merk saken, eller fjern merket
  open: Åpne saken
  close_preview: Lukk forhåndsvisningen
  search: Gå til søkefeltet
  help: Vis hurtigtastene
  submit: Send skjemaet du står i, eller utfør hovedhandlingen på siden
  enabled: Bruk hurtigtaster med ett tegn
  enabled_help: Slå dem av hvis de forstyrrer talestyring eller skjermleser. Valget gjelder denne nettleseren.
  close: Lukk
