queue:
  view:
    min-tur: Ventar på meg
  filters: Filter
  any:
    type: Alle sakstypar
    firm: Føretak eller org.nr.
    assignee: Alle saksbehandlarar
    zone: Alle soner
    status: Alle statusar
    due: Alle fristar
  total:
    one: Éi sak
    other: "{count} saker"
  matching: Søk «{q}»
  total_over: Over {number} saker
  columns: Kolonnar
  save_columns: Lagre kolonnane
  saved_views: Utval
  tools: Verktøy
  column:
    number: Saksnummer
    type: Sakstype
    title: Tittel
    place: Stad
    firm: Søkjar
    status: Status
    due: Frist
    submitted: Innsend
    updated: Endra
    caseworker: Saksbehandlar
    zone: Sone
  returned: Forslag sendt tilbake
  select_all: Merk alle på sida
  select_first: Merk minst éi sak først.
  selected: "{number} merkte"
  bulk: Handlingar for merkte saker
  take: Ta sakene
  approve: Godkjenn forslaga
  done:
    take:
      one: Du har teke éi sak.
      other: Du har teke {count} saker.
    assign:
      one: Éi sak er fordelt.
      other: "{count} saker er fordelte."
    accept:
      one: Éi melding er teken til etterretning.
      other: "{count} meldingar er tekne til etterretning."
    approve:
      one: Eitt vedtak er gjort.
      other: "{count} vedtak er gjorde."
  not_done:
    one: Éi sak må du sjå på
    other: "{count} saker må du sjå på"
  not_open: Dette kan ikkje gjerast med denne sakstypen eller statusen.
  preview:
    title: Førehandsvising
    open: Førehandsvis sak {number}
    close: Lukk førehandsvisinga
    take: Ta saka
    approve: Godkjenn forslaget
    stale: Saka er endra. Førehandsvis ho på nytt.
    news_since: Søkjaren har sendt noko etter at forslaget vart skrive.
