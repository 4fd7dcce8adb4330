expected:
  interim: "Dere får svar senest {day}."
  appeal: Dette gjelder klagen på vedtaket.
appeal_late: "Klagen kom etter at klagefristen var ute. En leder avgjør om den likevel blir behandlet."
other_party: En annen part
appeal_step:
  cancelled: "den ble registrert på denne saken ved en feil, og vedtaket står ved lag."
  admitted: "den blir behandlet selv om den kom for sent."
  timely: den kom i tide, og blir behandlet.
  rejected: "den er avvist."
  withdrawn: "den er trukket."
  sent_on: "vedtaket er ikke endret, og klagen er sendt til klageinstansen."
  upheld: "klageinstansen har kommet til at vedtaket står."
  overturned: "vedtaket er opphevet, og saken får et nytt vedtak."
completeness:
  free: "Foretaket sendte dette av eget tiltak."
  own_case: "Det er en egen sak: {kind}, {number}."
unnumbered: uten saksnummer
see_case: (Se saken i portalen.)
reopened:
  anew: "Den blir behandlet på nytt."
  not_accepted: "Meldingen er ikke lenger tatt til etterretning, og brevene om det gjelder ikke. Ikke start arbeid før du har fått nytt svar. Skal meldingen ikke behandles, kan du trekke den."
  credited: "Gebyret er kreditert."
  as_before: "Den er som før den ble avsluttet."
  report_undone: Meldingen om oppstart eller ferdig arbeid er annullert. Meld fra på nytt når det er aktuelt.
handover:
  orders: "Åpne bestillinger følger saken: {numbers}. {payer} betaler eventuelle nye gebyrer for dem."
  letter: Saken har et ubesvart mangelbrev.
  water_off: Vannet er stengt nå.
