access:
  title: Innsynskrav
  heading: Innsynskrav {reference}
  new: Nytt innsynskrav
  edit: Endre kravet
  register: Registrer kravet
  back: Tilbake til innsynskravet
  open: Opne
  answered: Svara på
  answered_by: Svara på av {name}, {when}
  none_open: Ingen innsynskrav ventar på svar.
  none_answered: Ingen innsynskrav er svara på enno.
  about: Om kravet
  subject: Kva kravet gjeld
  subject_help: Teksten blir teken med i svaret.
  case_help: Du vel dokument i neste steg, også frå fleire saker.
  requester: Kven som spør
  requester_help: Alle kan be om innsyn utan å seie kven dei er.
  anonymous: Anonym
  contact: Svaret skal sendast til
  contact_help: E-postadresse eller postadresse.
  is_party: Er den som spør, part i saka?
  public_help: Innsyn etter offentleglova.
  party_help: Partsinnsyn etter forvaltningslova §[access_request]. Kontroller kven som spør.
  party: Part
  received_on: Motteke
  due_on: Svarfrist
  due_help: Utan dato er fristen tre arbeidsdagar etter at kravet kom.
  language: Språk i svaret
  add: Legg til dokument
  find: Vis dokumenta
  which: Kva dokument gjeld kravet?
  add_ticked: Legg til valde
  add_all: Legg til alle
  nothing_left: Saka har ingen fleire dokument å leggje til.
  no_documents: Kravet har ingen dokument.
  decide_lead: Avgjer kvart dokument. Vurder meirinnsyn før du gjer unntak (offentleglova § 11). Dokumenta blir opna i ny fane.
  decision: Avgjerd
  disclosure:
    released: Fullt innsyn
    redacted: Sladda utgåve
    withheld: Unnateke
  remove: Ta ut av kravet
  release_rest: Gi innsyn i resten av dei opne dokumenta
  forbidden: Fullt innsyn krev at skjerminga blir oppheva.
  confirm: Skal heile dokumentet givast ut?
  confirm_help: Det er internt eller skjerma, eller kan gje att namn, adresse eller tekst frå eit skjerma dokument. Les det først.
  confirm_yes: Ja, eg har lese det, og alt kan givast ut
  public_title_help: Dokumentet blir skjerma for offentlegheita når du lagrar. Utan offentleg tittel heiter det «Skjerma dokument» i svaret.
  shown_as: 'Tittel i svaret: {title}'
  gone: Utilgjengeleg dokument
  see_copy: Sjå den sladda utgåva
  check_copy: Kontroller at nok er sladda. Utgåva kan vere laga for ein part.
  redact_again: Sladd på nytt
  not_ready: Ikkje klart
  obstacle:
    undecided: Dokumentet er ikkje avgjort.
    changed: Skjerminga er endra etter avgjerda. Avgjer dokumentet på nytt.
    copy_missing: Dokumentet har inga sladda utgåve som kan givast ut.
    copy_pending: Den sladda utgåva blir kontrollert. Det tek vanlegvis nokre sekund.
    unavailable: Dokumentet er sletta eller sperra. Ta det ut av kravet.
  review: Lagre og sjå over svaret
  answer_title: Sjå over svaret
  answer_lead: Slik står dokumenta i brevet. Når du fullfører, kan ikkje svaret endrast.
  note: Merknad i brevet
  note_help: Til dømes korleis meirinnsyn er vurdert, eller kvifor ingen dokument følgjer med.
  finish: Fullfør svaret
  send_it: 'Svaret er klart. Portalen sender det ikkje: last det ned, og send det til den som spurde.'
  zip: Last ned brev og dokument (ZIP)
  letter: Berre brevet
refusal:
  AccessRequestNotFound: Vi finn ikkje innsynskravet.
  AccessRequestAnswered: Innsynskravet er svara på og kan ikkje endrast.
  AccessRequestNotReady: Svaret er ikkje klart. Alle dokument må vere avgjorde, og sladda utgåver må vere ferdige.
  AccessAnswerOutdated: Eit dokument i svaret er seinare skjerma, sladda på nytt, sperra eller sletta, så filene kan ikkje lastast ned. Er svaret ikkje sendt, må du registrere kravet på nytt.
field:
  received_in_future: Kravet kan ikkje vere motteke seinare enn i dag.
  due_before_received: Fristen kan ikkje vere før kravet kom.
  no_case_with_number: Inga motteken sak har dette saksnummeret. Skriv heile nummeret.
  too_many_requested: Eit innsynskrav kan ha høgst 150 dokument. Registrer resten som eit nytt krav.
  document_unavailable: Dokumentet er sletta eller sperra. Ta det ut av kravet.
  basis_required: Vel heimel for det som blir sladda eller unnateke.
  shielded_not_released: Dokumentet er skjerma. Sladd det, gjer unntak for det, eller opphev skjerminga først.
  release_unconfirmed: Kryss av for at heile dokumentet kan givast ut.
  explain_no_documents: Skriv kvifor ingen dokument følgjer med.
trail:
  kind:
    access_request: Innsynskrav
  did:
    access_request_registered: Innsynskrav registrert
    access_request_due: Minna om innsynskrav
    access_request_changed: Innsynskrav endra
    access_request_answered: Innsynskrav svara på
    access_document_added: Dokument lagt til i innsynskrav
    access_document_removed: Dokument teke ut av innsynskrav
    access_document_decided: Innsyn i dokument avgjort
    access_letter_read: Svarbrev på innsynskrav lasta ned
    access_answer_read: Svar på innsynskrav lasta ned
audit:
  fact:
    received_on: Motteke
    is_party: Part i saka
    disclosure: Innsyn
    confirmed: Stadfesta
    documents: Dokument
