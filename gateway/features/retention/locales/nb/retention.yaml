retention:
  title: Kassasjon
  lead: En avsluttet sak slettes fra portalen når regelen for sakstypen sier det, men aldri før arkivet har bekreftet alle dokumentene.
  rules: Regler
  no_rules: Det finnes ingen regler, så ingen saker slettes.
  in_force: Gjelder
  proposed: Venter på godkjenning
  after.one: Slettes ett år etter siste dokument.
  after.other: Slettes {count} år etter siste dokument.
  reach: 'Saker som kan slettes nå: {due}. Saker som venter på arkivet eller et innsynskrav: {held}.'
  proposed_by: Foreslått av {name} {day}.
  approved_by: Godkjent av {name} {day}.
  approve: Godkjenn regelen
  end: Avslutt regelen
  withdraw: Trekk forslaget
  new: Foreslå en regel
  new_lead: En annen arkivar eller administrator må godkjenne den. Slettingen begynner en uke senere, og kan ikke angres.
  type: Sakstype
  choose: Velg sakstype
  years: Antall år
  years_help: Regnes fra det siste dokumentet i saken.
  basis: Grunnlag
  basis_help: Vedtaket eller punktet i bevarings- og kassasjonsplanen.
  propose: Foreslå regelen
  log: Slettede saker
  none_disposed: Ingen saker er slettet.
  disposed.one: Slettet {day}, ett dokument
  disposed.other: Slettet {day}, {count} dokumenter
  in_archive: Arkivsak {number}
  permanent: Mange saker skal bevares for alltid
  permanent_words: Det gjelder blant annet ledningsnettet, utslipp, private vannledninger og hver eiendoms tilknytning (bevaringsforskrifta § 77). Ikke foreslå eller godkjenn en regel for slike saker før du vet at arkivet bevarer dem.
refusal:
  OwnRetentionRule: En annen må godkjenne regelen du har foreslått.
  RetentionRuleNotFound: Regelen er avsluttet eller erstattet av en ny.
