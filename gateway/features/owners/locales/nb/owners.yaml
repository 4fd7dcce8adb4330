owner:
  types: Bekreftelse fra eieren
  types_lead: Eieren bekrefter søknaden med en lenke, og får vedtaket.
  types_choose: Sakstyper eieren skal bekrefte
  applies: "{firm} har sendt denne saken til {utility} på dine vegne."
  about: Saken gjelder
  no_fee: Portalen har ingen pris for saken.
  other_costs: Foretakets arbeid og andre kommunale gebyrer er ikke med.
  authority: Bekreft hvis du er eier, og {firm} kan søke for deg.
  confirm: Ja, jeg bekrefter
  proves: Bekreftelsen viser tilgang til telefonen eller e-postkassen. Den beviser ikke identitet.
  thanks: Takk, du har bekreftet. Du kan følge saken her.
  object: Jeg har en innsigelse
  reason: Hva er du uenig i?
  reason_help: Både vi og foretaket kan lese det du skriver.
  send_objection: Send innsigelsen
  objection_sent: Vi har fått innsigelsen din.
  advance: Vi vurderer å gi pålegg om utbedring. Du kan uttale deg innen fristen.
  get_plumber: Gi saksnummeret til rørleggeren, som melder fra til oss når arbeidet er gjort.
  shielded: Teksten er skjermet og vises ikke med lenke. Ta kontakt med oss.
  conditions: Vilkår
  appeal_by: Du kan klage innen {weeks} uker fra du fikk vedtaket
  appeal_how: Skriv til oss hva du vil ha endret, og hvorfor. Du kan be om å se dokumentene, og om at vedtaket utsettes til klagen er avgjort.
  appeal_body: "Klageinstans: {body}."
  state:
    waiting: Eieren har ikke bekreftet
    confirmed: Eieren har bekreftet
    signed: Eierens underskrift er lastet opp
    objected: Eieren har en innsigelse
    informed: Lenke til eieren
  sent_to: Lenker går til {contact}.
  ask: Saken trenger eierens bekreftelse. Ingen lenke er sendt ennå.
  by_link: Med lenke
  new_link: Ny lenke
  mobile: Eierens mobil
  email: Eierens e-post
  email_help: Brukes hvis mobilfeltet er tomt.
  send: Send lenke til eieren
  by_signature: Med underskrift
  signature: Underskrevet fullmakt, som bilde eller PDF
  send_signature: Send fullmakten
refusal:
  OwnerLinkInvalid: Lenken virker ikke lenger. Ta kontakt med oss for å få en ny.
field:
  owner_links_spent: Dere har sendt fem lenker. Last opp en underskrift, eller skriv til oss.
  owner_waiting: Eieren har ikke bekreftet. Vent, eller bekreft at du går videre.
  owner_objected: Eieren har en innsigelse. Les den i saken, og bekreft.
objections:
  kind:
    owner_waiting: Eieren har ikke bekreftet
    owner_objected: Innsigelse fra eieren
timeline:
  send_owner_link: Lenke sendt til eieren
  owner_confirmed: Eieren bekreftet
  owner_objected: Innsigelse fra eieren
  owner_signed: Underskrevet fullmakt er levert
modules:
  name:
    owner_links: Lenker til eieren
  about:
    owner_links: Eieren bekrefter søknader og leser vedtak uten konto.
sent_message:
  owner_asked: Eieren bes bekrefte
  owner_informed: Vedtak eller varsel til eieren
  owner_objected: Innsigelse fra eieren, til foretaket
  owner_objected_staff: Innsigelse fra eieren, til saksbehandleren
