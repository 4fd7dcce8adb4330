objections:
  title: Les dette før du avgjør saken
  confirm: Jeg har lest varslene øverst i saken og vil fortsette
  reason: "Begrunnelse: {text}"
  no_reason: Ingen har begrunnet dette.
  why: Hvorfor kan avviket godtas?
  see_files:
    one: Se 1 vedlegg i saken
    other: Se {count} vedlegg i saken
  see_survey:
    one: Se avviket
    other: Se {count} avvik
  blocked_by: "Årsak: {kind}"
  reopen_words: Meldingen behandles på nytt, og søkeren får beskjed. Et gebyr krediteres, og bestillinger som venter, avbestilles.
  undo_report_words: Den siste meldingen om oppstart eller ferdig arbeid gjelder ikke lenger, og søkeren får beskjed. Levert dokumentasjon blir liggende.
  kind:
    opinion_answered: Uttalelse er gitt
    opinion_open: Venter på uttalelse
    firm_suspended: Foretaket er sperret
    unread_message: Ulest beskjed fra foretaket
    supplement: Ettersendt av søkeren
    survey_differs: Avvik i innmålingen
    survey_pending: Innmålingen er ikke sammenlignet ennå
field:
  opinion_answered: En annen enhet har uttalt seg. Les uttalelsen i saken, og bekreft.
  opinion_open: Saken venter på en uttalelse. Bekreft i saken hvis du ikke vil vente.
  firm_suspended: Foretaket er sperret. Bekreft i saken hvis du vil gå videre likevel.
  unread_message: Foretaket har sendt en beskjed. Les den i saken, og bekreft.
  supplement: Søkeren har sendt mer til saken. Les det i saken, og bekreft.
  survey_differs: Innmålingen avviker fra tillatelsen. Se avvikene i saken, og bekreft.
  survey_pending: Innmålingen er ikke sammenlignet med tillatelsen ennå. Vent litt, eller bekreft.
  difference_unexplained: Søkeren har ikke forklart avviket i innmålingen. Skriv hvorfor det kan godtas, eller send innmålingen tilbake.
action:
  undo_work_report: Annuller meldingen om oppstart eller ferdig arbeid
  reopen_notice: Angre og åpne meldingen igjen
timeline:
  undo_work_report: Meldingen om arbeidet er annullert
  reopen_notice: Meldingen er ikke lenger tatt til etterretning
reason:
  nothing_to_undo: Meldingen er ikke tatt til etterretning, eller arbeidet er startet.
