expected:
  interim: "De får svar seinast {day}."
  appeal: Dette gjeld klaga på vedtaket.
appeal_late: "Klaga kom etter at klagefristen var ute. Ein leiar avgjer om ho likevel blir handsama."
other_party: Ein annan part
appeal_step:
  cancelled: "ho vart registrert på denne saka ved ein feil, og vedtaket står ved lag."
  admitted: "ho blir handsama sjølv om ho kom for seint."
  timely: ho kom i tide, og blir handsama.
  rejected: "ho er avvist."
  withdrawn: "ho er trekt."
  sent_on: "vedtaket er ikkje endra, og klaga er send til klageinstansen."
  upheld: "klageinstansen har kome til at vedtaket står."
  overturned: "vedtaket er oppheva, og saka får eit nytt vedtak."
completeness:
  free: "Føretaket sende dette av eige tiltak."
  own_case: "Det er ei eiga sak: {kind}, {number}."
unnumbered: utan saksnummer
see_case: (Sjå saka i portalen.)
reopened:
  anew: "Ho blir handsama på nytt."
  not_accepted: "Meldinga er ikkje lenger teken til etterretning, og breva om det gjeld ikkje. Ikkje start arbeid før du har fått nytt svar. Skal meldinga ikkje handsamast, kan du trekkje henne."
  credited: "Gebyret er kreditert."
  as_before: "Ho er som før ho vart avslutta."
  report_undone: Meldinga om oppstart eller ferdig arbeid er annullert. Meld frå på nytt når det er aktuelt.
handover:
  orders: "Opne bestillingar følgjer saka: {numbers}. {payer} betaler eventuelle nye gebyr for dei."
  letter: Saka har eit mangelbrev utan svar.
  water_off: Vatnet er stengt no.
