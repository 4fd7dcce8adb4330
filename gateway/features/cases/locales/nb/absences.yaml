absences:
  title: Fravær
  lead: Når en godkjenner er borte, får stedfortrederen beskjed om forslagene som venter.
  days: '{first} til {last}'
  by: 'Stedfortreder: {name}'
  end: Avslutt fraværet
  add: Legg inn fravær
  who: Hvem er borte?
  choose: Velg
  first: Første dag
  last: Siste dag
  stand_in: Stedfortreder
  stand_in_help: En annen godkjenner.
  save: Lagre
  alone: Det finnes ingen annen godkjenner. En administrator kan gi en kollega rollen.
  on_case: '{name} er borte til og med {last}. Stedfortreder: {stand_in}'
  stood_in: 'Stedfortreder for {name}'
  nobody_here: 'Ingen som er her nå, kan fatte vedtaket: den som har foreslått det, avgjør ikke sitt eget forslag. Spør den som er borte, eller be en administrator gjøre en kollega til godkjenner.'
  name_approver: Gjør en kollega til godkjenner
field:
  no_approver: Velg en godkjenner.
  already_away: Fraværet er alt lagt inn. Avslutt det først.
  away_too: Velg en som ikke selv er borte da.
  before_start: Siste dag er før første dag.
  in_the_past: Dagen har vært.
trail:
  kind:
    absence: Fravær
  did:
    absence_added: Fravær lagt inn
    absence_ended: Fravær avsluttet
    stand_in_began: Stedfortreder varslet
