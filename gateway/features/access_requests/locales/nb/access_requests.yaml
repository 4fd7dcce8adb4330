access:
  title: Innsynskrav
  heading: Innsynskrav {reference}
  new: Nytt innsynskrav
  edit: Endre kravet
  register: Registrer kravet
  back: Tilbake til innsynskravet
  open: Åpne
  answered: Besvarte
  answered_by: Besvart av {name}, {when}
  none_open: Ingen innsynskrav venter på svar.
  none_answered: Ingen innsynskrav er besvart ennå.
  about: Om kravet
  subject: Hva kravet gjelder
  subject_help: Teksten gjengis i svaret.
  case_help: Du velger dokumenter i neste steg, også fra flere saker.
  requester: Hvem som spør
  requester_help: Alle kan be om innsyn uten å si hvem de er.
  anonymous: Anonym
  contact: Svaret sendes til
  contact_help: E-postadresse eller postadresse.
  is_party: Er den som spør, part i saken?
  public_help: Innsyn etter offentleglova.
  party_help: Partsinnsyn etter forvaltningsloven §[access_request]. Kontroller hvem som spør.
  party: Part
  received_on: Mottatt
  due_on: Svarfrist
  due_help: Uten dato er fristen tre arbeidsdager etter at kravet kom.
  language: Språk i svaret
  add: Legg til dokumenter
  find: Vis dokumentene
  which: Hvilke dokumenter gjelder kravet?
  add_ticked: Legg til valgte
  add_all: Legg til alle
  nothing_left: Saken har ingen flere dokumenter å legge til.
  no_documents: Kravet har ingen dokumenter.
  decide_lead: Avgjør hvert dokument. Vurder merinnsyn før du unntar noe (offentleglova § 11). Dokumentene åpnes i ny fane.
  decision: Avgjørelse
  disclosure:
    released: Fullt innsyn
    redacted: Sladdet utgave
    withheld: Unntatt
  remove: Ta ut av kravet
  release_rest: Gi innsyn i resten av de åpne dokumentene
  forbidden: Fullt innsyn krever at skjermingen oppheves.
  confirm: Skal hele dokumentet gis ut?
  confirm_help: Det er internt eller skjermet, eller kan gjengi navn, adresse eller tekst fra et skjermet dokument. Les det først.
  confirm_yes: Ja, jeg har lest det, og alt kan gis ut
  public_title_help: Dokumentet blir skjermet for offentligheten når du lagrer. Uten offentlig tittel heter det «Skjermet dokument» i svaret.
  shown_as: 'Tittel i svaret: {title}'
  gone: Utilgjengelig dokument
  see_copy: Se den sladdede utgaven
  check_copy: Kontroller at nok er sladdet. Utgaven kan være laget for en part.
  redact_again: Sladd på nytt
  not_ready: Ikke klart
  obstacle:
    undecided: Dokumentet er ikke avgjort.
    changed: Skjermingen er endret etter avgjørelsen. Avgjør dokumentet på nytt.
    copy_missing: Dokumentet har ingen sladdet utgave som kan gis ut.
    copy_pending: Den sladdede utgaven kontrolleres. Det tar vanligvis noen sekunder.
    unavailable: Dokumentet er slettet eller sperret. Ta det ut av kravet.
  review: Lagre og se over svaret
  answer_title: Se over svaret
  answer_lead: Slik står dokumentene i brevet. Når du fullfører, kan ikke svaret endres.
  note: Merknad i brevet
  note_help: For eksempel hvordan merinnsyn er vurdert, eller hvorfor ingen dokumenter følger med.
  finish: Fullfør svaret
  send_it: 'Svaret er klart. Portalen sender det ikke: last det ned, og send det til den som spurte.'
  zip: Last ned brev og dokumenter (ZIP)
  letter: Bare brevet
refusal:
  AccessRequestNotFound: Vi finner ikke innsynskravet.
  AccessRequestAnswered: Innsynskravet er besvart og kan ikke endres.
  AccessRequestNotReady: Svaret er ikke klart. Alle dokumenter må være avgjort, og sladdede utgaver må være ferdige.
  AccessAnswerOutdated: Et dokument i svaret er senere skjermet, sladdet på nytt, sperret eller slettet, så filene kan ikke lastes ned. Er svaret ikke sendt, må du registrere kravet på nytt.
field:
  received_in_future: Kravet kan ikke være mottatt senere enn i dag.
  due_before_received: Fristen kan ikke være før kravet kom.
  no_case_with_number: Ingen mottatt sak har dette saksnummeret. Skriv hele nummeret.
  too_many_requested: Et innsynskrav kan ha høyst 150 dokumenter. Registrer resten som et nytt krav.
  document_unavailable: Dokumentet er slettet eller sperret. Ta det ut av kravet.
  basis_required: Velg hjemmel for det som sladdes eller unntas.
  shielded_not_released: Dokumentet er skjermet. Sladd det, unnta det, eller opphev skjermingen først.
  release_unconfirmed: Kryss av for at hele dokumentet kan gis ut.
  explain_no_documents: Skriv hvorfor ingen dokumenter følger med.
trail:
  kind:
    access_request: Innsynskrav
  did:
    access_request_registered: Innsynskrav registrert
    access_request_due: Minnet om innsynskrav
    access_request_changed: Innsynskrav endret
    access_request_answered: Innsynskrav besvart
    access_document_added: Dokument lagt til i innsynskrav
    access_document_removed: Dokument tatt ut av innsynskrav
    access_document_decided: Innsyn i dokument avgjort
    access_letter_read: Svarbrev på innsynskrav lastet ned
    access_answer_read: Svar på innsynskrav lastet ned
audit:
  fact:
    received_on: Mottatt
    is_party: Part i saken
    disclosure: Innsyn
    confirmed: Bekreftet
    documents: Dokumenter
