owner:
  types: Bekreftelse fra eieren
  types_lead: Eieren bekrefter søknaden med en lenke, og får vedtaket.
  types_choose: Sakstyper eieren skal bekrefte
  applies: Ansvarlig foretak er {firm}.
  about: Saken gjelder
  no_fee: Ingen gebyr for behandlingen av saken.
  other_costs: Foretakets arbeid og andre kommunale gebyrer er ikke med.
  authority: Bekreft hvis du er eier, og {firm} kan sende inn denne saken for deg.
  confirm: Ja, jeg bekrefter
  proves: Bekreftelsen viser tilgang til telefonen eller e-postkassen. Den beviser ikke identitet.
  thanks: Takk, du har bekreftet. Du kan følge saken her.
  object: Jeg har en innsigelse
  reason: Hva er du uenig i?
  reason_help: Både vi og foretaket kan lese det du skriver.
  send_objection: Send innsigelsen
  objection_sent: Vi har fått svaret ditt.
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
  sent_to: Siste lenke ble sendt {day} til {contact}.
  by_link: Med lenke
  new_link: Ny lenke
  mobile: Eierens mobil
  email: Eierens e-post
  email_help: Brukes hvis mobilfeltet er tomt.
  send: Send lenke til eieren
  by_signature: Med underskrift
  signature: Underskrevet fullmakt, som bilde eller PDF
  send_signature: Send fullmakten
  work: Arbeidet, slik det er beskrevet
  answer_by: Svar helst innen {day}.
  signed_for_you: "{firm} har levert en fullmakt med din underskrift."
  comment: Jeg vil uttale meg
  comment_text: Hva vil du at vi skal vite?
  send_comment: Send uttalelsen
  next:
    handling: Vi behandler saken. Du får en ny melding når den er avgjort.
    approved: Saken er godkjent. Foretaket må følge vedtaket og eventuelle vilkår.
    accepted: Vi har godtatt meldingen. Du trenger ikke svare oss.
    refused: Saken er ikke godkjent. Snakk med foretaket om hva som må endres, eller klag på vedtaket.
    statement: Vi har gitt en uttalelse. Den er et råd, og ikke en tillatelse.
    completed: Arbeidet er meldt ferdig, og saken er avsluttet. Ta vare på ferdigbrevet.
    closed: Saken er avsluttet uten at noe er godkjent.
    withdrawn: Saken er trukket, og vi behandler den ikke.
    lapsed: Tillatelsen har falt bort fordi arbeidet ikke ble startet i tide. Det må søkes på nytt.
    advance_notice: Vi vurderer å gi pålegg om utbedring, og du kan uttale deg først. Retter du feilen nå, gir du saksnummeret til rørleggeren, som melder fra til oss.
    ordered: Få feilen utbedret innen fristen. Gi saksnummeret til rørleggeren, som melder fra til oss når arbeidet er gjort.
    overdue: Fristen er ute, og pålegget gjelder fortsatt. Få feilen utbedret, og ta kontakt med oss.
    fulfilled: Pålegget er oppfylt. Vi har godtatt meldingen om arbeidet, og du trenger ikke gjøre mer.
    revoked: Varselet eller pålegget gjelder ikke lenger. Du trenger ikke gjøre noe.
    repaired: Vi har godtatt meldingen om at feilen er utbedret, og gir ikke pålegg. Du trenger ikke gjøre mer.
  is_closed: Saken er avsluttet.
  under_appeal: Vedtaket er påklaget. Det gjelder til klagen er avgjort, hvis vi ikke har gitt beskjed om noe annet.
  order_stands: Pålegget {number} gjelder fortsatt, med frist {day}.
  order_announced: Varselet om pålegg, {number}, gjelder fortsatt.
  order_fulfilled: Pålegget {number} er oppfylt.
  contact: Spørsmål eller klage
  answers: Eierens svar
  answered:
    confirmed: Bekreftet for {firm}
    signed: Fullmakt levert av {firm}
    objected: Innsigelse
  void:
    changed: Teller ikke nå, fordi foretaket, eieren, eiendommen eller arbeidet er endret.
    other_recipient: Teller ikke nå, fordi lenken går til en annen mottaker.
    file_pending: Teller når filen er kontrollert.
    file_rejected: Teller ikke, fordi filen ble avvist. Last opp en ny.
  task:
    waiting: Eieren bekrefter med en lenke. Dere kan i stedet laste opp en underskrevet fullmakt.
    objected: Snakk med eieren. Blir dere enige, kan eieren bekrefte med lenken. Hvis ikke, kan dere trekke saken eller skrive til oss.
  not_sent: Eieren har ingen lenke som virker.
  cannot_confirm: Noe i saken er skjermet, så vi kan ikke vise hva du skal bekrefte. Gi foretaket en underskrevet fullmakt, eller ta kontakt med oss.
  appeal_upheld: Klagen er avgjort, og vedtaket gjelder fortsatt. Ta kontakt med oss hvis du ikke har fått begrunnelsen.
  appeal_rejected: Klagen er avvist, og vedtaket gjelder fortsatt. Ta kontakt med oss hvis du ikke har fått begrunnelsen.
  refused_finally: Saken er ikke godkjent. Snakk med foretaket om hva som må endres.
  correction_ends_link: Retter du navnet eller eiendommen, kan eierens lenke slutte å virke. Send i så fall en ny fra saken.
  answers_spent: Du kan ikke svare flere ganger her. Ta kontakt med oss hvis du vil legge til noe.
  to_customer: Send til kunden
  to_customer_help: Mottakeren får en lenke til vedtaket og brevene, og en ny når ferdigbrevet kommer.
  asked_again: Saken er endret etter at du bekreftet. Sjekk foretaket, eiendommen og arbeidet, og svar på nytt.
  letters_shielded: Noe i saken er skjermet, så brevene vises ikke med lenke. Ta kontakt med oss for å få dem.
  same_or_other: La feltene stå tomme for å sende til {contact}. Velger du en annen mottaker, slutter de gamle lenkene å virke, og en bekreftelse fra den forrige teller ikke.
  held: "Arbeidet må vente til vi har avgjort en annen sak: {name}, {number}."
  held_refused: "Arbeidet må vente. {name}, {number}, ble ikke innvilget {day}. Foretaket eller vi kan gi deg vedtaket. Du kan klage skriftlig til oss innen tre uker fra du fikk vite om det."
  may_be_reversed: Vi vurderer å omgjøre vedtaket. Du kan uttale deg til oss til og med {day}.
  corrected: "Vedtaket er rettet: {what}"
  reversed: "Vi har omgjort vedtaket (forvaltningsloven §[reversal]): {ground}. Du kan klage på omgjøringen skriftlig til oss innen tre uker fra du fikk vite om den."
  set_aside: Det tidligere vedtaket gjelder ikke lenger.
  no_order: Meldingen har ikke oppfylt noe pålegg. Har du fått et pålegg, bør du ta kontakt med oss.
  firm_pays: Vi fakturerer søkeren, som vanligvis er foretaket.
refusal:
  OwnerLinkInvalid: Lenken virker ikke lenger. Se om du har fått en nyere melding fra oss, eller ta kontakt.
field:
  owner_links_spent: Dere har sendt fem lenker i saken. Skriv til oss hvis eieren trenger en til.
  owner_waiting: Eieren har ikke bekreftet. Vent, eller bekreft at du går videre.
  owner_objected: Eieren har en innsigelse. Les den i saken, og bekreft.
  not_a_signature: Last opp fullmakten som en ny fil av typen FULLMAKT.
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
  repaired_water_off: Vannet kan settes på etter utbedring
