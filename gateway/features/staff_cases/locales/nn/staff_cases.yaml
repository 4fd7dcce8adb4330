register_case:
  title: Registrer søknad
  lead: For søknader som kom på papir, på e-post eller frå ein privatperson.
  scan_next: Du legg ved sjølve søknaden på neste side.
  channel: Korleis kom han?
  channels:
    paper: På papir
    email: På e-post
    in_person: Ved oppmøte
  received_help: Fristen blir rekna frå denne dagen.
  name: Namnet på søkjaren
  postal_address: Postadresse
  postal_help: Skil linjene med komma.
  place: Adressa til eigedomen
  cadastral: Matrikkelnummer
  cadastral_help: Trengst om vi ikkje finn adressa. Til dømes 4601-164/123.
  answers: Svar frå søknaden
  submit: Registrer saka
  attach: Knyt eit føretak til saka
  by_post: "Portalen sender ikkje breva i denne saka. Opne dei under Dokument, og send dei i posten eller på e-post til:"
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
field:
  received_on_range: Vel i dag eller ein dag det siste året.
  deadline_range: Vel ein dag frå i morgon til tre år fram.
  owner_may_comment: Eigaren kan framleis uttale seg. Vent, eller kryss av.
  property_not_found: "Vi fann ikkje éin bestemt eigedom. Sjekk adressa, eller skriv matrikkelnummeret slik: 4601-164/123."
timeline:
  register: Registrert av vassverket
  send_advance_notice: Førehandsvarsel er gitt
  issue_repair_order: Pålegg er gitt
  close_repair_order: Pålegget er avslutta
documents:
  letter:
    advance_notice: Førehandsvarsel
    repair_order: Pålegg
wording:
  letter:
    advance_notice: Førehandsvarsel om pålegg
    repair_order: Pålegg om utbetring
modules:
  name:
    staff_cases: Søknader på papir
    repair_orders: Pålegg
  about:
    staff_cases: Tilsette registrerer søknader som kom utanom portalen.
    repair_orders: Førehandsvarsel og pålegg om utbetring.
