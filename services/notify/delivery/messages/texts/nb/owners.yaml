owner_news:
  handling: Vi behandler en sak om eiendommen din
  approved: Søknaden om eiendommen din er godkjent
  accepted: Meldingen om arbeid på eiendommen din er godtatt
  refused: Saken om eiendommen din er ikke godkjent
  statement: Vi har gitt en uttalelse om eiendommen din
  completed: Du har fått ferdigbrev for arbeidet på eiendommen din
  closed: Saken om eiendommen din er avsluttet
  withdrawn: Saken om eiendommen din er trukket
  lapsed: Tillatelsen for eiendommen din har falt bort
  advance_notice: Forhåndsvarsel om pålegg for eiendommen din
  ordered: Du har fått pålegg om utbedring
  overdue: Fristen i pålegget er ute
  fulfilled: Pålegget er oppfylt
  revoked: Pålegget eller varselet gjelder ikke lenger
  reopened: Vi behandler saken om eiendommen din på nytt
  upheld: Vedtaket står ved lag etter klagen
  set_aside: Vedtaket er opphevet
  corrected: Vedtaket om eiendommen din er rettet
  held: Arbeidet på eiendommen din må vente
  may_be_reversed: Vi vurderer å omgjøre vedtaket om eiendommen din
  released: Arbeidet på eiendommen din trenger ikke vente lenger
  not_reversed: Vedtaket om eiendommen din blir ikke omgjort
  resumed: Pålegget gjelder igjen
  repaired: Feilen er utbedret, og vi gir ikke pålegg
owner_next:
  read: Lenken viser hva som skjer nå.
  comment: Du kan uttale deg innen {day}.
  repair: "Frist for utbedring: {day}."
  appeal: Les vedtaket og klagefristen.
