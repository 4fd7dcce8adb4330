queue:
  view:
    min-tur: Venter på meg
  filters: Filtre
  any:
    type: Alle sakstyper
    firm: Foretak eller org.nr.
    assignee: Alle saksbehandlere
    zone: Alle soner
    status: Alle statuser
    due: Alle frister
  total:
    one: Én sak
    other: "{count} saker"
  matching: Søk «{q}»
  total_over: Over {number} saker
  columns: Kolonner
  save_columns: Lagre kolonnene
  saved_views: Utvalg
  tools: Verktøy
  column:
    number: Saksnummer
    type: Sakstype
    title: Tittel
    place: Sted
    firm: Søker
    status: Status
    due: Frist
    submitted: Sendt inn
    updated: Endret
    caseworker: Saksbehandler
    zone: Sone
  returned: Forslag sendt tilbake
  select_all: Merk alle på siden
  select_first: Merk minst én sak først.
  selected: "{number} merket"
  bulk: Handlinger for merkede saker
  take: Ta sakene
  approve: Godkjenn forslagene
  done:
    take:
      one: Du har tatt én sak.
      other: Du har tatt {count} saker.
    assign:
      one: Én sak er fordelt.
      other: "{count} saker er fordelt."
    accept:
      one: Én melding er tatt til etterretning.
      other: "{count} meldinger er tatt til etterretning."
    approve:
      one: Ett vedtak er fattet.
      other: "{count} vedtak er fattet."
  not_done:
    one: Én sak må du se på
    other: "{count} saker må du se på"
  not_open: Dette kan ikke gjøres med denne sakstypen eller statusen.
  preview:
    title: Forhåndsvisning
    open: Forhåndsvis sak {number}
    close: Lukk forhåndsvisningen
    take: Ta saken
    approve: Godkjenn forslaget
    stale: Saken er endret. Forhåndsvis den på nytt.
    news_since: Søkeren har sendt noe etter at forslaget ble skrevet.
