handovers:
  title: Fordel saker til en kollega
  lead: Merk sakene, og velg hvem som skal ha dem. De det gjelder, får beskjed.
  all: Merk alle
  none: Fjern merkene
  who: Hvem skal ha sakene?
  choose: Velg
  nobody: Ingen, legg dem i køen
  give: Fordel sakene
  given:
    one: Én sak er gitt til {name}.
    other: '{count} saker er gitt til {name}.'
  returned:
    one: Én sak ligger i køen igjen.
    other: '{count} saker ligger i køen igjen.'
  refused: Disse ble ikke flyttet
  tick: Merk sak {number}
trail:
  kind:
    handover: Saker gitt videre
  did:
    cases_handed_over: Flere saker gitt videre
