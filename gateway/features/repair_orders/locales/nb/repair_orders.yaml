repair:
  new: Varsle om pålegg
  lead: Eieren får først et forhåndsvarsel, med frist til å uttale seg.
  kind: Pålegget gjelder
  kinds:
    leak: Lekkasje
    separation: Separering
    meter: Vannmåler
    separator: Utskiller
    other: Annet
  description: Hva er feil?
  description_help: Teksten står i brevet til eieren.
  respond_by: Frist for å uttale seg
  name: Eierens navn
  link_too: Fyll ut nedenfor hvis eieren også skal få en lenke.
  send_notice: Gi forhåndsvarsel
  approver_orders: En godkjenner kan gi pålegget. Saken kommer i køen når fristen er ute.
  closes: Saken avsluttes når rørleggerens melding er tatt til etterretning.
  incident: Etter hendelse {reference}.
  issue: Skriv pålegget
  again: Nytt pålegg med ny frist
  text: Hva skal gjøres, og hvorfor?
  legal_basis: Hjemmel
  repair_by: Frist for utbedring
  early: Fristen for å uttale seg er ikke ute
  early_reason: Eieren har uttalt seg, eller saken kan ikke vente
  send_order: Gi pålegg
