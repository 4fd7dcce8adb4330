absences:
  title: Fråvær
  lead: Når ein godkjennar er borte, får stadfortredaren beskjed om forslaga som ventar.
  days: '{first} til {last}'
  by: 'Stadfortredar: {name}'
  end: Avslutt fråværet
  add: Legg inn fråvær
  who: Kven er borte?
  choose: Vel
  first: Første dag
  last: Siste dag
  stand_in: Stadfortredar
  stand_in_help: Ein annan godkjennar.
  save: Lagre
  alone: Det finst ingen annan godkjennar. Ein administrator kan gje ein kollega rolla.
  on_case: '{name} er borte til og med {last}. Stadfortredar: {stand_in}'
  stood_in: 'Stadfortredar for {name}'
  nobody_here: 'Ingen som er her no, kan gjere vedtaket: den som har foreslått det, avgjer ikkje sitt eige forslag. Spør den som er borte, eller be ein administrator gjere ein kollega til godkjennar.'
  name_approver: Gjer ein kollega til godkjennar
field:
  no_approver: Vel ein godkjennar.
  already_away: Fråværet er alt lagt inn. Avslutt det først.
  away_too: Vel ein som ikkje sjølv er borte då.
  before_start: Siste dag er før første dag.
  in_the_past: Dagen har vore.
trail:
  kind:
    absence: Fråvær
  did:
    absence_added: Fråvær lagt inn
    absence_ended: Fråvær avslutta
    stand_in_began: Stadfortredar varsla
