handling_time:
  title: Målt behandlingstid
  same_day: same dag
  within:
    one: innan éin dag
    other: innan {count} dagar
  median: Halvparten får svar {within}
  both: Halvparten fekk svar {median}, og ni av ti {p90}.
  basis: Målt på {cases} saker det siste året, i kalenderdagar. Tida føretaket brukte på å rette manglar, er med.
