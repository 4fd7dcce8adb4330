owner:
  types: Stadfesting frå eigaren
  types_lead: Eigaren stadfestar søknaden med ei lenkje, og får vedtaket.
  types_choose: Sakstypar eigaren skal stadfeste
  applies: Ansvarleg føretak er {firm}.
  about: Saka gjeld
  no_fee: Ikkje gebyr for behandlinga av saka.
  other_costs: Arbeidet til føretaket og andre kommunale gebyr er ikkje med.
  authority: Stadfest om du er eigar, og {firm} kan sende inn denne saka for deg.
  confirm: Ja, eg stadfestar
  proves: Stadfestinga viser tilgang til telefonen eller e-postkassa. Ho beviser ikkje identitet.
  thanks: Takk, du har stadfesta. Du kan følgje saka her.
  object: Eg har ei motsegn
  reason: Kva er du usamd i?
  reason_help: Både vi og føretaket kan lese det du skriv.
  send_objection: Send motsegna
  objection_sent: Vi har fått svaret ditt.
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
  sent_to: Siste lenkje vart send {day} til {contact}.
  by_link: Med lenkje
  new_link: Ny lenkje
  mobile: Mobilen til eigaren
  email: E-posten til eigaren
  email_help: Blir brukt om mobilfeltet er tomt.
  send: Send lenkje til eigaren
  by_signature: Med underskrift
  signature: Underskriven fullmakt, som bilete eller PDF
  send_signature: Send fullmakta
  work: Arbeidet, slik det er skildra
  answer_by: Svar helst innan {day}.
  signed_for_you: "{firm} har levert ei fullmakt med underskrifta di."
  comment: Eg vil uttale meg
  comment_text: Kva vil du at vi skal vite?
  send_comment: Send fråsegna
  next:
    handling: Vi behandlar saka. Du får ei ny melding når ho er avgjord.
    approved: Saka er godkjend. Føretaket må følgje vedtaket og eventuelle vilkår.
    accepted: Vi har godteke meldinga. Du treng ikkje svare oss.
    refused: Saka er ikkje godkjend. Snakk med føretaket om kva som må endrast, eller klag på vedtaket.
    statement: Vi har gitt ei fråsegn. Ho er eit råd, og ikkje eit løyve.
    completed: Arbeidet er meldt ferdig, og saka er avslutta. Ta vare på ferdigbrevet.
    closed: Saka er avslutta utan at noko er godkjent.
    withdrawn: Saka er trekt, og vi behandlar henne ikkje.
    lapsed: Løyvet har falle bort fordi arbeidet ikkje vart starta i tide. Det må søkjast på nytt.
    advance_notice: Vi vurderer å gi pålegg om utbetring, og du kan uttale deg først. Rettar du feilen no, gir du saksnummeret til røyrleggjaren, som melder frå til oss.
    ordered: Få feilen utbetra innan fristen. Gi saksnummeret til røyrleggjaren, som melder frå til oss når arbeidet er gjort.
    overdue: Fristen er ute, og pålegget gjeld framleis. Få feilen utbetra, og ta kontakt med oss.
    fulfilled: Pålegget er oppfylt. Vi har godteke meldinga om arbeidet, og du treng ikkje gjere meir.
    revoked: Varselet eller pålegget gjeld ikkje lenger. Du treng ikkje gjere noko.
    repaired: Vi har godteke meldinga om at feilen er utbetra, og gir ikkje pålegg. Du treng ikkje gjere meir.
  is_closed: Saka er avslutta.
  under_appeal: Vedtaket er påklaga. Det gjeld til klaga er avgjord, om vi ikkje har gitt melding om noko anna.
  order_stands: Pålegget {number} gjeld framleis, med frist {day}.
  order_announced: Varselet om pålegg, {number}, gjeld framleis.
  order_fulfilled: Pålegget {number} er oppfylt.
  contact: Spørsmål eller klage
  answers: Svara frå eigaren
  answered:
    confirmed: Stadfesta for {firm}
    signed: Fullmakt levert av {firm}
    objected: Motsegn
  void:
    changed: Tel ikkje no, fordi føretaket, eigaren, eigedomen eller arbeidet er endra.
    other_recipient: Tel ikkje no, fordi lenkja går til ein annan mottakar.
    file_pending: Tel når fila er kontrollert.
    file_rejected: Tel ikkje, fordi fila vart avvist. Last opp ei ny.
  task:
    waiting: Eigaren stadfestar med ei lenkje. De kan i staden laste opp ei underskriven fullmakt.
    objected: Snakk med eigaren. Blir de samde, kan eigaren stadfeste med lenkja. Om ikkje, kan de trekkje saka eller skrive til oss.
  not_sent: Eigaren har inga lenkje som verkar.
  cannot_confirm: Noko i saka er skjerma, så vi kan ikkje vise kva du skal stadfeste. Gi føretaket ei underskriven fullmakt, eller ta kontakt med oss.
  appeal_upheld: Klaga er avgjord, og vedtaket gjeld framleis. Ta kontakt med oss om du ikkje har fått grunngivinga.
  appeal_rejected: Klaga er avvist, og vedtaket gjeld framleis. Ta kontakt med oss om du ikkje har fått grunngivinga.
  refused_finally: Saka er ikkje godkjend. Snakk med føretaket om kva som må endrast.
  correction_ends_link: Rettar du namnet eller eigedomen, kan lenkja til eigaren slutte å verke. Send i så fall ei ny frå saka.
  answers_spent: Du kan ikkje svare fleire gonger her. Ta kontakt med oss om du vil leggje til noko.
  to_customer: Send til kunden
  to_customer_help: Mottakaren får ei lenkje til vedtaket og breva, og ei ny når ferdigbrevet kjem.
  asked_again: Saka er endra etter at du stadfesta. Sjekk føretaket, eigedomen og arbeidet, og svar på nytt.
  letters_shielded: Noko i saka er skjerma, så breva blir ikkje viste med lenkje. Ta kontakt med oss for å få dei.
  same_or_other: Lat felta stå tomme for å sende til {contact}. Vel du ein annan mottakar, sluttar dei gamle lenkjene å verke, og ei stadfesting frå den førre tel ikkje.
  held: "Arbeidet må vente til vi har avgjort ei anna sak: {name}, {number}."
  held_refused: "Arbeidet må vente. {name}, {number}, vart ikkje innvilga {day}. Føretaket eller vi kan gi deg vedtaket. Du kan klage skriftleg til oss innan tre veker frå du fekk vite om det."
  may_be_reversed: Vi vurderer å gjere om vedtaket. Du kan uttale deg til oss til og med {day}.
  corrected: "Vedtaket er retta: {what}"
  reversed: "Vi har gjort om vedtaket (forvaltningslova §[reversal]): {ground}. Du kan klage på omgjeringa skriftleg til oss innan tre veker frå du fekk vite om ho."
  set_aside: Det tidlegare vedtaket gjeld ikkje lenger.
  no_order: Meldinga har ikkje oppfylt noko pålegg. Har du fått eit pålegg, bør du ta kontakt med oss.
  firm_pays: Vi fakturerer søkjaren, som vanlegvis er føretaket.
refusal:
  OwnerLinkInvalid: Lenkja verkar ikkje lenger. Sjå om du har fått ei nyare melding frå oss, eller ta kontakt.
field:
  owner_links_spent: De har sendt fem lenkjer i saka. Skriv til oss om eigaren treng ei til.
  owner_waiting: Eigaren har ikkje stadfesta. Vent, eller stadfest at du går vidare.
  owner_objected: Eigaren har ei motsegn. Les ho i saka, og stadfest.
  not_a_signature: Last opp fullmakta som ei ny fil av typen FULLMAKT.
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
  repaired_water_off: Vatnet kan setjast på etter utbetring
