objections:
  title: Les dette før du avgjer saka
  confirm: Eg har lese varsla øvst i saka og vil halde fram
  reason: "Grunngjeving: {text}"
  no_reason: Ingen har grunngjeve dette.
  why: Kvifor kan avviket godtakast?
  see_files:
    one: Sjå 1 vedlegg i saka
    other: Sjå {count} vedlegg i saka
  see_survey:
    one: Sjå avviket
    other: Sjå {count} avvik
  blocked_by: "Årsak: {kind}"
  reopen_words: Meldinga blir behandla på nytt, og søkjaren får melding. Eit gebyr blir kreditert, og bestillingar som ventar, blir avbestilte.
  undo_report_words: Den siste meldinga om oppstart eller ferdig arbeid gjeld ikkje lenger, og søkjaren får melding. Levert dokumentasjon blir liggjande.
  kind:
    opinion_answered: Uttale er gitt
    opinion_open: Ventar på uttale
    firm_suspended: Føretaket er sperra
    unread_message: Ulesen beskjed frå føretaket
    supplement: Ettersendt av søkjaren
    survey_differs: Avvik i innmålinga
    survey_pending: Innmålinga er ikkje samanlikna enno
field:
  opinion_answered: Ei anna eining har uttalt seg. Les uttalen i saka, og stadfest.
  opinion_open: Saka ventar på ein uttale. Stadfest i saka om du ikkje vil vente.
  firm_suspended: Føretaket er sperra. Stadfest i saka om du vil gå vidare likevel.
  unread_message: Føretaket har sendt ein beskjed. Les han i saka, og stadfest.
  supplement: Søkjaren har sendt meir til saka. Les det i saka, og stadfest.
  survey_differs: Innmålinga avvik frå løyvet. Sjå avvika i saka, og stadfest.
  survey_pending: Innmålinga er ikkje samanlikna med løyvet enno. Vent litt, eller stadfest.
  difference_unexplained: Søkjaren har ikkje forklart avviket i innmålinga. Skriv kvifor det kan godtakast, eller send innmålinga tilbake.
action:
  undo_work_report: Annuller meldinga om oppstart eller ferdig arbeid
  reopen_notice: Angre og opne meldinga att
timeline:
  undo_work_report: Meldinga om arbeidet er annullert
  reopen_notice: Meldinga er ikkje lenger teken til etterretning
reason:
  nothing_to_undo: Meldinga er ikkje teken til etterretning, eller arbeidet er starta.
