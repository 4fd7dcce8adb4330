owner:
  types: Stadfesting frå eigaren
  types_lead: Eigaren stadfestar søknaden med ei lenkje, og får vedtaket.
  types_choose: Sakstypar eigaren skal stadfeste
  applies: "{firm} har sendt denne saka til {utility} på dine vegner."
  about: Saka gjeld
  no_fee: Portalen har ingen pris for saka.
  other_costs: Arbeidet til føretaket og andre kommunale gebyr er ikkje med.
  authority: Stadfest om du er eigar, og {firm} kan søkje for deg.
  confirm: Ja, eg stadfestar
  proves: Stadfestinga viser tilgang til telefonen eller e-postkassa. Ho beviser ikkje identitet.
  thanks: Takk, du har stadfesta. Du kan følgje saka her.
  object: Eg har ei motsegn
  reason: Kva er du usamd i?
  reason_help: Både vi og føretaket kan lese det du skriv.
  send_objection: Send motsegna
  objection_sent: Vi har fått motsegna di.
  advance: Vi vurderer å gi pålegg om utbetring. Du kan uttale deg innan fristen.
  get_plumber: Gi saksnummeret til røyrleggjaren, som melder frå til oss når arbeidet er gjort.
  shielded: Teksten er skjerma og blir ikkje vist med lenkje. Ta kontakt med oss.
  conditions: Vilkår
  appeal_by: Du kan klage innan {weeks} veker frå du fekk vedtaket
  appeal_how: Skriv til oss kva du vil ha endra, og kvifor. Du kan be om å sjå dokumenta, og om at vedtaket blir utsett til klaga er avgjord.
  appeal_body: "Klageinstans: {body}."
  state:
    waiting: Eigaren har ikkje stadfesta
    confirmed: Eigaren har stadfesta
    signed: Underskrifta til eigaren er lasta opp
    objected: Eigaren har ei motsegn
    informed: Lenkje til eigaren
  sent_to: Lenkjer går til {contact}.
  ask: Saka treng stadfesting frå eigaren. Inga lenkje er send enno.
  by_link: Med lenkje
  new_link: Ny lenkje
  mobile: Mobilen til eigaren
  email: E-posten til eigaren
  email_help: Blir brukt om mobilfeltet er tomt.
  send: Send lenkje til eigaren
  by_signature: Med underskrift
  signature: Underskriven fullmakt, som bilete eller PDF
  send_signature: Send fullmakta
refusal:
  OwnerLinkInvalid: Lenkja verkar ikkje lenger. Ta kontakt med oss for å få ei ny.
field:
  owner_links_spent: De har sendt fem lenkjer. Last opp ei underskrift, eller skriv til oss.
  owner_waiting: Eigaren har ikkje stadfesta. Vent, eller stadfest at du går vidare.
  owner_objected: Eigaren har ei motsegn. Les ho i saka, og stadfest.
objections:
  kind:
    owner_waiting: Eigaren har ikkje stadfesta
    owner_objected: Motsegn frå eigaren
timeline:
  send_owner_link: Lenkje send til eigaren
  owner_confirmed: Eigaren stadfesta
  owner_objected: Motsegn frå eigaren
  owner_signed: Underskriven fullmakt er levert
modules:
  name:
    owner_links: Lenkjer til eigaren
  about:
    owner_links: Eigaren stadfestar søknader og les vedtak utan konto.
sent_message:
  owner_asked: Eigaren blir beden om å stadfeste
  owner_informed: Vedtak eller varsel til eigaren
  owner_objected: Motsegn frå eigaren, til føretaket
  owner_objected_staff: Motsegn frå eigaren, til saksbehandlaren
