repair:
  new: Varsle om pålegg
  lead: Eigaren får først eit førehandsvarsel, med frist til å uttale seg.
  kind: Pålegget gjeld
  kinds:
    leak: Lekkasje
    separation: Separering
    meter: Vassmålar
    separator: Utskiljar
    other: Anna
  description: Kva er feil?
  description_help: Teksten står i brevet til eigaren.
  respond_by: Frist for å uttale seg
  name: Namnet på eigaren
  link_too: Fyll ut nedanfor om eigaren også skal få ei lenkje.
  send_notice: Gi førehandsvarsel
  approver_orders: Ein godkjennar kan gi pålegget. Saka kjem i køen når fristen er ute.
  closes: Saka blir avslutta når meldinga frå røyrleggjaren er teken til etterretning.
  incident: Etter hending {reference}.
  issue: Skriv pålegget
  again: Nytt pålegg med ny frist
  text: Kva skal gjerast, og kvifor?
  legal_basis: Heimel
  repair_by: Frist for utbetring
  early: Fristen for å uttale seg er ikkje ute
  early_reason: Eigaren har uttalt seg, eller saka kan ikkje vente
  send_order: Gi pålegg
