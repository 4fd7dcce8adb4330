register_case:
  title: Registrer søknad
  lead: For søknader som kom på papir, på e-post eller fra en privatperson.
  scan_next: Du legger ved selve søknaden på neste side.
  channel: Hvordan kom den?
  channels:
    paper: På papir
    email: På e-post
    in_person: Ved oppmøte
  received_help: Fristen regnes fra denne dagen.
  name: Søkerens navn
  postal_address: Postadresse
  postal_help: Skill linjene med komma.
  place: Eiendommens adresse
  cadastral: Matrikkelnummer
  cadastral_help: Trengs hvis vi ikke finner adressen. For eksempel 4601-164/123.
  answers: Svar fra søknaden
  submit: Registrer saken
  attach: Knytt et foretak til saken
  by_post: "Portalen sender ikke brevene i denne saken. Åpne dem under Dokumenter, og send dem i posten eller på e-post til:"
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
field:
  received_on_range: Velg i dag eller en dag det siste året.
  deadline_range: Velg en dag fra i morgen til tre år fram.
  owner_may_comment: Eieren kan fortsatt uttale seg. Vent, eller kryss av.
  property_not_found: "Vi fant ikke én bestemt eiendom. Sjekk adressen, eller skriv matrikkelnummeret slik: 4601-164/123."
timeline:
  register: Registrert av vannverket
  send_advance_notice: Forhåndsvarsel er gitt
  issue_repair_order: Pålegg er gitt
  close_repair_order: Pålegget er avsluttet
documents:
  letter:
    advance_notice: Forhåndsvarsel
    repair_order: Pålegg
wording:
  letter:
    advance_notice: Forhåndsvarsel om pålegg
    repair_order: Pålegg om utbedring
modules:
  name:
    staff_cases: Søknader på papir
    repair_orders: Pålegg
  about:
    staff_cases: Ansatte registrerer søknader som kom utenom portalen.
    repair_orders: Forhåndsvarsel og pålegg om utbedring.
