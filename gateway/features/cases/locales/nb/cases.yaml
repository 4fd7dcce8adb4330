cases:
  total:
    one: 1 sak
    other: '{count} saker'
  more_than: Over {count} saker
  next_step: Neste steg
  title: Saker
  new: Ny sak
  search: Søk i sakene
  views: Utvalg
  view:
    alle: Alle
    hos-dere: Venter på dere
    hos-oss: Til behandling
    kladder: Utkast
    avgjort: Avgjort
    avsluttet: Avsluttet
  none:
    alle: Dere har ingen saker ennå.
    hos-dere: Ingenting venter på dere.
    hos-oss: Ingen saker er til behandling.
    kladder: Dere har ingen utkast.
    avgjort: Ingen saker er avgjort ennå.
    avsluttet: Ingen saker er avsluttet.
    search: Ingen saker passer med søket.
  changed: Endret {when}
  may_not_submit: Foretaket kan ikke sende inn nå
  may_not_submit_words: Dere kan skrive utkast.
  may_not_submit_why: Se status
  awaits_approval: Foretaket venter på godkjenning
status:
  draft: Utkast
  submitted: Sendt inn
  received: Mottatt
  in_progress: Under behandling
  information_requested: Mangler opplysninger
  supplemented: Svar levert
  awaiting_approval: Til godkjenning
  approved: Godkjent
  approved_with_conditions: Godkjent med vilkår
  statement_given: Uttalelse gitt
  refused: Avslått
  dismissed: Avvist
  appealed: Påklaget
  under_construction: Under utførelse
  completion_reported: Ferdigmeldt
  documentation_returned: Dokumentasjon returnert
  closed: Avsluttet
  closed_unanswered: Avsluttet uten svar
  withdrawn: Trukket
  lapsed: Bortfalt
waiting_on:
  firm: Dere må svare
  utility: Vi behandler saken
  nobody: Saken er ferdig behandlet
  short:
    firm: Dere må svare
    utility: Til behandling
  staff:
    firm: Søkeren må svare
    utility: Vi må behandle saken
    nobody: Saken er ferdig behandlet
next:
  contractor:
    draft: Fyll ut og send inn
    submitted: Saken er sendt inn. Vi registrerer den nå.
    received: Vi har mottatt saken. En saksbehandler tar den snart.
    in_progress: Saken er under behandling. Dere får beskjed når noe skjer.
    information_requested: Vi trenger flere opplysninger. Svar på punktene under.
    supplemented: Vi har fått svaret og ser på det.
    awaiting_approval: Saken er ferdig vurdert og ligger til godkjenning.
    approved: Saken er godkjent. Sjekk at dere har de andre tillatelsene dere trenger, før dere starter.
    approved_with_conditions: Saken er godkjent med vilkår. Les dem før arbeidet starter.
    statement_given: Uttalelsen er gitt. Dere finner brevet blant dokumentene.
    refused: Saken er avslått. Begrunnelsen står i vedtaket.
    dismissed: Saken er avvist. Begrunnelsen står i brevet.
    appealed: Klagen er mottatt og blir behandlet.
    under_construction: Send ferdigmelding når arbeidet er gjort.
    completion_reported: Vi går gjennom ferdigmeldingen.
    documentation_returned: Dokumentasjonen må rettes og sendes på nytt.
    closed: Saken er avsluttet.
    closed_unanswered: Saken ble avsluttet fordi vi ikke fikk svar.
    withdrawn: Dere har trukket saken.
    lapsed: Tillatelsen er bortfalt.
  operator:
    draft: Foretaket skriver på saken.
    submitted: Saken er sendt inn og blir registrert.
    received: Saken venter på en saksbehandler.
    in_progress: Saken er under behandling.
    information_requested: Søkeren skal svare på mangelbrevet.
    supplemented: Søkeren har svart.
    awaiting_approval: Forslaget venter på en godkjenner.
    approved: Saken er godkjent.
    approved_with_conditions: Saken er godkjent med vilkår.
    statement_given: Uttalelsen er gitt.
    refused: Saken er avslått.
    dismissed: Saken er avvist.
    appealed: Behandle klagen.
    under_construction: Arbeidet er i gang.
    completion_reported: Gå gjennom ferdigmeldingen.
    documentation_returned: Søkeren skal rette dokumentasjonen.
    closed: Saken er avsluttet.
    closed_unanswered: Saken ble avsluttet uten svar.
    withdrawn: Saken er trukket.
    lapsed: Tillatelsen er bortfalt.
case:
  contact: Kontakt i foretaket
  due: Frist {day}
  overdue: Over fristen.
  expected: Vi svarer innen {day}
  expected_late: Vi er forsinket. Dere skulle hatt svar innen {day}.
  expected_long: Vi regner med å svare innen {day}.
  answer: Forventet svar
  answer_by: 'Svarfrist: {day}.'
  was_due: Fristen var {day}.
  firm_answers_by: "Søkerens frist: {day}."
  submitted: Sendt inn {day}
  firm: Foretak
  properties: Eiendom
  caseworker: Saksbehandler
  addressee: Eier
  nobody_yet: Ingen saksbehandler
  zone: Sone og kontakt
  sent_in: Det som er sendt inn
  changed: 'Saken er oppdatert: {status}'
  to_items: Svar på punktene
  moves: Handlinger
  withdraw: Trekk saken
  withdraw_words: Saken avsluttes. Vil dere ha arbeidet behandlet senere, må dere sende inn på nytt. Har vi begynt på saken, må et eventuelt gebyr likevel betales.
  withdraw_reason: Hvorfor?
  withdraw_now: Ja, trekk saken
  expected_check: "Vi regner med å ha kontrollert dokumentasjonen innen {day}."
timeline:
  title: Saksgang
  create: Utkast opprettet
  submit: Sendt inn
  receive: Mottatt
  assign: Saksbehandler har tatt saken
  request_information: Mangelbrev sendt
  reject_document: Et vedlegg kunne ikke brukes
  supplement: Svar på mangelbrev
  accept_supplement: Svarene er godtatt
  propose_decision: Vedtak foreslått
  decline_proposal: Forslag sendt tilbake
  decide: Vedtak fattet
  answer_statement: Uttalelse gitt
  issue_letter: Brev lagt i saken
  withdraw: Saken er trukket
action:
  submit: Send inn
  withdraw: Trekk saken
  supplement: Svar på mangelbrev
  assign: Ta saken
  request_information: Send mangelbrev
  accept_supplement: Godta svarene
  propose_decision: Foreslå vedtak
  decline_proposal: Send forslaget tilbake
  decide: Fatt vedtak
  answer_statement: Gi uttalelse
reason:
  role_missing: Du har ikke rollen som trengs.
  firm_not_approved: Foretaket må være godkjent.
  profession_not_allowed: Sakstypen er for andre fagområder.
  qualification_missing: Sakstypen krever kompetanse foretaket ikke har dokumentert.
  type_not_open: Sakstypen er ikke åpen.
  intake_frozen: Innsending er stengt på grunn av planlagt nedetid.
  form_incomplete: Noe mangler i skjemaet.
  own_proposal: Den som foreslo vedtaket, kan ikke fatte det.
  status: Ikke mulig slik saken står nå.
  other: Ikke mulig akkurat nå.
items:
  title: Mangelbrev {number}
  sent: Sendt {day}
  number: Punkt {number}
  code:
    missing_document: Dokument mangler
    replace_document: Bytt ut dokument
    correct_field: Rett en opplysning
    clarify: Forklar nærmere
    other: Annet
  state:
    open: Venter på svar
    answered: Besvart
    accepted: Godtatt
    cancelled: Frafalt
  your_answer: Svaret deres
  firm_answer: Svar fra søkeren
  answer: Svar
  answer_help: Skriv et svar, legg ved en fil, eller begge deler.
  send: Send svar
  send_help: Punkter uten svar blir stående åpne, og dere kan svare på dem senere innen fristen.
  letter_help: Punktene sendes som ett brev. Søkeren får beskjed.
  mark_help: Vil du vise et sted på en tegning, åpner du den under «Dokumenter» og trykker «Merk en mangel».
  heading: Punkt
  kind: Hva slags mangel?
  text: Hva mangler?
  add: Legg til punkt
  remove: Fjern punktet
  due: Siste dag for svar
  due_help: Til og med denne dagen. Datoen er foreslått ut fra sakstypen.
  severity: Hvor mye mangler?
severity_of:
  minor: Mindre mangel
  minor_help: Saksbehandlingstiden settes på pause
  major: Vesentlig mangel
  major_help: Saksbehandlingstiden begynner på nytt når svaret kommer
decision:
  given_by: Uttalelse gitt av {name} {day}
  conditions_when: Ett vilkår på hver linje. Søkeren må dokumentere hvert av dem. Trengs når utfallet er «Godkjent med vilkår».
  undocumented: Vilkår som ikke skal dokumenteres
  undocumented_help: 'Det dere gjør selv, eller som bare skal følges. For eksempel: Vannverket stenger vannet.'
  outcome: Utfall
  conditions: Vilkår
  assumptions: Forutsetninger
  conditions_help: Ett vilkår på hver linje.
  text: Begrunnelse
  text_help: Teksten går inn i vedtaksbrevet.
  statement: Uttalelse
  statement_help: Teksten går inn i brevet til søkeren.
  decide_help: Forslaget er fylt inn. Du kan endre det før du fatter vedtaket. Brevet skrives med en gang.
  decline_reason: Hvorfor sendes det tilbake?
  proposed: 'Forslag: {outcome}'
  by: Vedtatt av {name} {day}
  appeal: 'Klagefrist: {day}'
  appeal_ended: Klagefristen gikk ut {day}
outcome:
  approved: Godkjent
  approved_with_conditions: Godkjent med vilkår
  refused: Avslått
  dismissed: Avvist
  statement: Uttalelse
documents:
  title: Dokumenter
  none: Ingen dokumenter ennå.
  away: Dokumentene er ikke tilgjengelige akkurat nå.
  incoming: Inn
  outgoing: Ut
  number: Dok. {number}
  letter:
    receipt: Kvittering
    deficiency: Mangelbrev
    decision: Vedtak
    statement: Uttalelse
file:
  same: Dette er den samme filen som {name}. Fjern den ene hvis du ikke mente å ta den med to ganger.
  most: Høyst {most} filer.
  full: 'Ikke tatt med: her er det plass til {most} filer. Fjern en annen, eller legg denne under et annet punkt.'
  not_removed: Filen er ikke fjernet. Prøv igjen.
  unnamed: Fil
  choose: Velg filer
  drop: Ta bilde, eller dra filer hit
  send: Last opp
  sending: Laster opp …
  quarantined: Mottatt, kontrolleres nå
  waits: 'Venter på kontroll, kan ikke åpnes ennå. Kom {when}.'
  accepted: Lastet opp
  rejected: Avvist.
  failed: Opplastingen stoppet. Velg filen på nytt.
  remove: Fjern filen
  reason:
    checksum: Innholdet kom ikke helt fram. Last opp på nytt.
    size: Størrelsen stemmer ikke. Last opp på nytt.
    type_not_allowed: Filtypen kan ikke brukes her.
    type_mismatch: Dette er ikke en {ending}-fil. Får du åpnet den, kan du lagre den på nytt som {ending}.
    unreadable: Filen kan ikke leses. Åpne den, lagre den på nytt, og last den opp igjen.
    encrypted: Filen, eller noe som er lagt ved i den, er passordbeskyttet. Fjern passordet.
    too_large_image: Bildet har for mange piksler.
    too_complex: Filen er for krevende å kontrollere. Lagre den på nytt i et vanlig program, eller del den opp.
    nested: Det ligger filer inni filen som ikke kan kontrolleres. Last dem opp hver for seg.
    has_programs: Filen inneholder makroer eller andre programmer. Lagre den uten, eller som PDF.
    infected: Det er virus i filen. Sjekk maskinen den kom fra.
    other: Filen kan ikke brukes.
property:
  heading: Eiendom
  kommunenr: Kommunenr.
  gnr: Gnr.
  bnr: Bnr.
  fnr: Festenr.
  snr: Seksjonsnr.
  add: Legg til eiendom
  remove: Fjern eiendommen
  line: gnr. {gnr} bnr. {bnr}
wizard:
  other_forms: "Disse har et eget skjema:"
  steps: Steg i utfyllingen
  step_of: Steg {at} av {of}
  all_steps: Vis alle steg
  complete: Ferdig
  incomplete: Ikke ferdig
  summary: Oppsummering
  summary_lead: Se over det dere sender til {utility}. Alt kan endres fram til dere sender inn.
  next: Lagre og gå videre
  to_summary: Til oppsummering
  before: Forrige steg
  later: Fortsett senere
  manual: Veiledning for denne sakstypen
  saves_itself: Alt lagres underveis
  saving: Lagrer …
  saved: Lagret kl. {time}
  saved_but: Lagret kl. {time}. Noen felt må rettes.
  not_saved: Ikke lagret. Vi prøver igjen.
  go_on_anyway: Gå videre og fyll ut dette senere
  missing:
    one: Én ting mangler før dere kan sende inn
    other: '{count} ting mangler før dere kan sende inn'
  change: Endre
  nothing_here: Ikke fylt ut.
  declare: Ved å sende inn bekrefter {firm} at opplysningene er riktige.
  submit: Send inn
receipt:
  title: Saken er sendt inn
  number: Saksnummer
  at: Mottatt {when}
  next: Hva skjer nå?
  mail: Kvitteringen kommer på e-post og ligger som PDF i saken.
  inspected: Vi kontrollerer at vedleggene kan åpnes og har riktig filtype. Blir et avvist, får dere beskjed.
  expected: Vi regner med å svare innen {day}.
  handled: En saksbehandler hos {utility} tar saken.
  told: Trenger vi mer fra dere, får dere beskjed.
  to_case: Gå til saken
  pdf: Last ned kvitteringen (PDF)
  pdf_soon: PDF-kvitteringen lages nå og dukker opp i saken om et øyeblikk.
  another: "Neste: {title}"
