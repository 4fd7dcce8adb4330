handovers:
  title: Fordel saker til ein kollega
  lead: Merk sakene, og vel kven som skal ha dei. Dei det gjeld, får beskjed.
  all: Merk alle
  none: Fjern merka
  who: Kven skal ha sakene?
  choose: Vel
  nobody: Ingen, legg dei i køen
  give: Fordel sakene
  given:
    one: Éi sak er gitt til {name}.
    other: '{count} saker er gitt til {name}.'
  returned:
    one: Éi sak ligg i køen igjen.
    other: '{count} saker ligg i køen igjen.'
  refused: Desse vart ikkje flytta
  tick: Merk sak {number}
trail:
  kind:
    handover: Saker gitt vidare
  did:
    cases_handed_over: Fleire saker gitt vidare
