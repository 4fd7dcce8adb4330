owner_news:
  handling: Vi behandlar ei sak om eigedomen din
  approved: Søknaden om eigedomen din er godkjend
  accepted: Meldinga om arbeid på eigedomen din er godteken
  refused: Saka om eigedomen din er ikkje godkjend
  statement: Vi har gitt ei fråsegn om eigedomen din
  completed: Du har fått ferdigbrev for arbeidet på eigedomen din
  closed: Saka om eigedomen din er avslutta
  withdrawn: Saka om eigedomen din er trekt
  lapsed: Løyvet for eigedomen din har falle bort
  advance_notice: Førehandsvarsel om pålegg for eigedomen din
  ordered: Du har fått pålegg om utbetring
  overdue: Fristen i pålegget er ute
  fulfilled: Pålegget er oppfylt
  revoked: Pålegget eller varselet gjeld ikkje lenger
  reopened: Vi behandlar saka om eigedomen din på nytt
  upheld: Vedtaket står ved lag etter klaga
  set_aside: Vedtaket er oppheva
  corrected: Vedtaket om eigedomen din er retta
  held: Arbeidet på eigedomen din må vente
  may_be_reversed: Vi vurderer å gjere om vedtaket om eigedomen din
  released: Arbeidet på eigedomen din treng ikkje vente lenger
  not_reversed: Vedtaket om eigedomen din blir ikkje gjort om
  resumed: Pålegget gjeld igjen
  repaired: Feilen er utbetra, og vi gir ikkje pålegg
owner_next:
  read: Lenkja viser kva som skjer no.
  comment: Du kan uttale deg innan {day}.
  repair: "Frist for utbetring: {day}."
  appeal: Les vedtaket og klagefristen.
