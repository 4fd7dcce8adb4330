retention:
  title: Kassasjon
  lead: Ei avslutta sak blir sletta frå portalen når regelen for sakstypen seier det, men aldri før arkivet har stadfesta alle dokumenta.
  rules: Reglar
  no_rules: Det finst ingen reglar, så ingen saker blir sletta.
  in_force: Gjeld
  proposed: Ventar på godkjenning
  after.one: Blir sletta eitt år etter siste dokument.
  after.other: Blir sletta {count} år etter siste dokument.
  reach: 'Saker som kan slettast no: {due}. Saker som ventar på arkivet eller eit innsynskrav: {held}.'
  proposed_by: Føreslått av {name} {day}.
  approved_by: Godkjend av {name} {day}.
  approve: Godkjenn regelen
  end: Avslutt regelen
  withdraw: Trekk framlegget
  new: Føreslå ein regel
  new_lead: Ein annan arkivar eller administrator må godkjenne han. Slettinga byrjar ei veke seinare, og kan ikkje angrast.
  type: Sakstype
  choose: Vel sakstype
  years: Tal på år
  years_help: Blir rekna frå det siste dokumentet i saka.
  basis: Grunnlag
  basis_help: Vedtaket eller punktet i bevarings- og kassasjonsplanen.
  propose: Føreslå regelen
  log: Sletta saker
  none_disposed: Ingen saker er sletta.
  disposed.one: Sletta {day}, eitt dokument
  disposed.other: Sletta {day}, {count} dokument
  in_archive: Arkivsak {number}
  permanent: Mange saker skal bevarast for alltid
  permanent_words: Det gjeld mellom anna leidningsnettet, utslepp, private vassleidningar og tilknytinga til kvar eigedom (bevaringsforskrifta § 77). Ikkje foreslå eller godkjenn ein regel for slike saker før du veit at arkivet bevarer dei.
refusal:
  OwnRetentionRule: Ein annan må godkjenne regelen du har føreslått.
  RetentionRuleNotFound: Regelen er avslutta eller erstatta av ein ny.
