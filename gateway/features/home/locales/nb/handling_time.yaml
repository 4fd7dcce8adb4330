handling_time:
  title: Målt behandlingstid
  same_day: samme dag
  within:
    one: innen én dag
    other: innen {count} dager
  median: Halvparten får svar {within}
  both: Halvparten fikk svar {median}, og ni av ti {p90}.
  basis: Målt på {cases} saker det siste året, i kalenderdager. Tiden foretaket brukte på å rette mangler, er med.
