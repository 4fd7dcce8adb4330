cases:
  total:
    one: 1 sak
    other: '{count} saker'
  more_than: Over {count} saker
  next_step: Neste steg
  title: Saker
  new: Ny sak
  search: Søk i sakene
  views: Utval
  view:
    alle: Alle
    hos-dere: Ventar på dykk
    hos-oss: Til behandling
    kladder: Utkast
    avgjort: Avgjort
    avsluttet: Avslutta
  none:
    alle: De har ingen saker enno.
    hos-dere: Ingenting ventar på dykk.
    hos-oss: Ingen saker er til behandling.
    kladder: De har ingen utkast.
    avgjort: Ingen saker er avgjorde enno.
    avsluttet: Ingen saker er avslutta.
    search: Ingen saker passar med søket.
  changed: Endra {when}
  may_not_submit: Føretaket kan ikkje sende inn no
  may_not_submit_words: De kan skrive utkast.
  may_not_submit_why: Sjå status
  awaits_approval: Føretaket ventar på godkjenning
status:
  draft: Utkast
  submitted: Sendt inn
  received: Motteken
  in_progress: Under behandling
  information_requested: Manglar opplysningar
  supplemented: Svar levert
  awaiting_approval: Til godkjenning
  approved: Godkjend
  approved_with_conditions: Godkjend med vilkår
  statement_given: Fråsegn gitt
  refused: Avslått
  dismissed: Avvist
  appealed: Påklaga
  under_construction: Under utføring
  completion_reported: Ferdigmeld
  documentation_returned: Dokumentasjon returnert
  closed: Avslutta
  closed_unanswered: Avslutta utan svar
  withdrawn: Trekt
  lapsed: Falle bort
waiting_on:
  firm: De må svare
  utility: Vi behandlar saka
  nobody: Saka er ferdig behandla
  short:
    firm: De må svare
    utility: Til behandling
  staff:
    firm: Søkjaren må svare
    utility: Vi må behandle saka
    nobody: Saka er ferdig behandla
next:
  contractor:
    draft: Fyll ut og send inn
    submitted: Saka er send inn. Vi registrerer ho no.
    received: Vi har motteke saka. Ein saksbehandlar tek ho snart.
    in_progress: Saka er under behandling. De får beskjed når noko skjer.
    information_requested: Vi treng fleire opplysningar. Svar på punkta under.
    supplemented: Vi har fått svaret og ser på det.
    awaiting_approval: Saka er ferdig vurdert og ligg til godkjenning.
    approved: Saka er godkjend. Sjekk at de har dei andre løyva de treng, før de startar.
    approved_with_conditions: Saka er godkjend med vilkår. Les dei før arbeidet startar.
    statement_given: Fråsegna er gitt. De finn brevet blant dokumenta.
    refused: Saka er avslått. Grunngjevinga står i vedtaket.
    dismissed: Saka er avvist. Grunngjevinga står i brevet.
    appealed: Klaga er motteken og blir behandla.
    under_construction: Send ferdigmelding når arbeidet er gjort.
    completion_reported: Vi går gjennom ferdigmeldinga.
    documentation_returned: Dokumentasjonen må rettast og sendast på nytt.
    closed: Saka er avslutta.
    closed_unanswered: Saka vart avslutta fordi vi ikkje fekk svar.
    withdrawn: De har trekt saka.
    lapsed: Løyvet har falle bort.
  operator:
    draft: Føretaket skriv på saka.
    submitted: Saka er send inn og blir registrert.
    received: Saka ventar på ein saksbehandlar.
    in_progress: Saka er under behandling.
    information_requested: Søkjaren skal svare på mangelbrevet.
    supplemented: Søkjaren har svart.
    awaiting_approval: Forslaget ventar på ein godkjennar.
    approved: Saka er godkjend.
    approved_with_conditions: Saka er godkjend med vilkår.
    statement_given: Fråsegna er gitt.
    refused: Saka er avslått.
    dismissed: Saka er avvist.
    appealed: Behandle klaga.
    under_construction: Arbeidet er i gang.
    completion_reported: Gå gjennom ferdigmeldinga.
    documentation_returned: Søkjaren skal rette dokumentasjonen.
    closed: Saka er avslutta.
    closed_unanswered: Saka vart avslutta utan svar.
    withdrawn: Saka er trekt.
    lapsed: Løyvet har falle bort.
case:
  contact: Kontakt i føretaket
  due: Frist {day}
  overdue: Over fristen.
  expected: Vi svarer innan {day}
  expected_late: Vi er forseinka. De skulle hatt svar innan {day}.
  expected_long: Vi reknar med å svare innan {day}.
  answer: Forventa svar
  answer_by: 'Svarfrist: {day}.'
  was_due: Fristen var {day}.
  firm_answers_by: "Fristen til søkjaren: {day}."
  submitted: Sendt inn {day}
  firm: Føretak
  properties: Eigedom
  caseworker: Saksbehandlar
  addressee: Eigar
  nobody_yet: Ingen saksbehandlar
  zone: Sone og kontakt
  sent_in: Det som er sendt inn
  changed: 'Saka er oppdatert: {status}'
  to_items: Svar på punkta
  moves: Handlingar
  withdraw: Trekk saka
  withdraw_words: Saka blir avslutta. Vil de ha arbeidet behandla seinare, må de sende inn på nytt. Har vi byrja på saka, må eit eventuelt gebyr likevel betalast.
  withdraw_reason: Kvifor?
  withdraw_now: Ja, trekk saka
  expected_check: "Vi reknar med å ha kontrollert dokumentasjonen innan {day}."
timeline:
  title: Saksgang
  create: Utkast oppretta
  submit: Sendt inn
  receive: Motteken
  assign: Saksbehandlar har teke saka
  request_information: Mangelbrev sendt
  reject_document: Eit vedlegg kunne ikkje brukast
  supplement: Svar på mangelbrev
  accept_supplement: Svara er godtekne
  propose_decision: Vedtak foreslått
  decline_proposal: Forslag sendt tilbake
  decide: Vedtak gjort
  answer_statement: Fråsegn gitt
  issue_letter: Brev lagt i saka
  withdraw: Saka er trekt
action:
  submit: Send inn
  withdraw: Trekk saka
  supplement: Svar på mangelbrev
  assign: Ta saka
  request_information: Send mangelbrev
  accept_supplement: Godta svara
  propose_decision: Foreslå vedtak
  decline_proposal: Send forslaget tilbake
  decide: Gjer vedtak
  answer_statement: Gje fråsegn
reason:
  role_missing: Du har ikkje rolla som trengst.
  firm_not_approved: Føretaket må vere godkjent.
  profession_not_allowed: Sakstypen er for andre fagområde.
  qualification_missing: Sakstypen krev kompetanse føretaket ikkje har dokumentert.
  type_not_open: Sakstypen er ikkje open.
  intake_frozen: Innsending er stengd på grunn av planlagd nedetid.
  form_incomplete: Noko manglar i skjemaet.
  own_proposal: Den som foreslo vedtaket, kan ikkje gjere det.
  status: Ikkje mogleg slik saka står no.
  other: Ikkje mogleg akkurat no.
items:
  title: Mangelbrev {number}
  sent: Sendt {day}
  number: Punkt {number}
  code:
    missing_document: Dokument manglar
    replace_document: Byt ut dokument
    correct_field: Rett ei opplysning
    clarify: Forklar nærare
    other: Anna
  state:
    open: Ventar på svar
    answered: Svara på
    accepted: Godteke
    cancelled: Fråfalle
  your_answer: Svaret dykkar
  firm_answer: Svar frå søkjaren
  answer: Svar
  answer_help: Skriv eit svar, legg ved ei fil, eller begge delar.
  send: Send svar
  send_help: Punkt utan svar blir ståande opne, og de kan svare på dei seinare innan fristen.
  letter_help: Punkta blir sende som eitt brev. Søkjaren får beskjed.
  mark_help: Vil du vise ein stad på ei teikning, opnar du ho under «Dokument» og trykkjer «Merk ein mangel».
  heading: Punkt
  kind: Kva slags mangel?
  text: Kva manglar?
  add: Legg til punkt
  remove: Fjern punktet
  due: Siste dag for svar
  due_help: Til og med denne dagen. Datoen er foreslått ut frå sakstypen.
  severity: Kor mykje manglar?
severity_of:
  minor: Mindre mangel
  minor_help: Saksbehandlingstida blir sett på pause
  major: Vesentleg mangel
  major_help: Saksbehandlingstida byrjar på nytt når svaret kjem
decision:
  given_by: Fråsegn gitt av {name} {day}
  conditions_when: Eitt vilkår på kvar linje. Søkjaren må dokumentere kvart av dei. Trengst når utfallet er «Godkjent med vilkår».
  undocumented: Vilkår som ikkje skal dokumenterast
  undocumented_help: 'Det de gjer sjølve, eller som berre skal følgjast. Til dømes: Vassverket stengjer vatnet.'
  outcome: Utfall
  conditions: Vilkår
  assumptions: Føresetnader
  conditions_help: Eitt vilkår på kvar linje.
  text: Grunngjeving
  text_help: Teksten går inn i vedtaksbrevet.
  statement: Fråsegn
  statement_help: Teksten går inn i brevet til søkjaren.
  decide_help: Forslaget er fylt inn. Du kan endre det før du gjer vedtaket. Brevet blir skrive med ein gong.
  decline_reason: Kvifor blir det sendt tilbake?
  proposed: 'Forslag: {outcome}'
  by: Vedteke av {name} {day}
  appeal: 'Klagefrist: {day}'
  appeal_ended: Klagefristen gjekk ut {day}
outcome:
  approved: Godkjent
  approved_with_conditions: Godkjent med vilkår
  refused: Avslått
  dismissed: Avvist
  statement: Fråsegn
documents:
  title: Dokument
  none: Ingen dokument enno.
  away: Dokumenta er ikkje tilgjengelege akkurat no.
  incoming: Inn
  outgoing: Ut
  number: Dok. {number}
  letter:
    receipt: Kvittering
    deficiency: Mangelbrev
    decision: Vedtak
    statement: Fråsegn
file:
  same: Dette er den same fila som {name}. Fjern den eine viss du ikkje meinte å ta henne med to gonger.
  most: Høgst {most} filer.
  full: 'Ikkje teken med: her er det plass til {most} filer. Fjern ei anna, eller legg denne under eit anna punkt.'
  not_removed: Fila er ikkje fjerna. Prøv igjen.
  unnamed: Fil
  choose: Vel filer
  drop: Ta bilete, eller dra filer hit
  send: Last opp
  sending: Lastar opp …
  quarantined: Motteken, blir kontrollert no
  waits: 'Ventar på kontroll, kan ikkje opnast enno. Kom {when}.'
  accepted: Lasta opp
  rejected: Avvist.
  failed: Opplastinga stoppa. Vel fila på nytt.
  remove: Fjern fila
  reason:
    checksum: Innhaldet kom ikkje heilt fram. Last opp på nytt.
    size: Storleiken stemmer ikkje. Last opp på nytt.
    type_not_allowed: Filtypen kan ikkje brukast her.
    type_mismatch: Dette er ikkje ei {ending}-fil. Får du opna henne, kan du lagre henne på nytt som {ending}.
    unreadable: Fila kan ikkje lesast. Opne henne, lagre henne på nytt, og last henne opp att.
    encrypted: Fila, eller noko som er lagt ved i ho, er passordverna. Fjern passordet.
    too_large_image: Biletet har for mange pikslar.
    too_complex: Fila er for krevjande å kontrollere. Lagre ho på nytt i eit vanleg program, eller del ho opp.
    nested: Det ligg filer inni fila som ikkje kan kontrollerast. Last dei opp kvar for seg.
    has_programs: Fila inneheld makroar eller andre program. Lagre ho utan, eller som PDF.
    infected: Det er virus i fila. Sjekk maskina ho kom frå.
    other: Fila kan ikkje brukast.
property:
  heading: Eigedom
  kommunenr: Kommunenr.
  gnr: Gnr.
  bnr: Bnr.
  fnr: Festenr.
  snr: Seksjonsnr.
  add: Legg til eigedom
  remove: Fjern eigedomen
  line: gnr. {gnr} bnr. {bnr}
wizard:
  other_forms: "Desse har eit eige skjema:"
  steps: Steg i utfyllinga
  step_of: Steg {at} av {of}
  all_steps: Vis alle steg
  complete: Ferdig
  incomplete: Ikkje ferdig
  summary: Oppsummering
  summary_lead: Sjå over det de sender til {utility}. Alt kan endrast fram til de sender inn.
  next: Lagre og gå vidare
  to_summary: Til oppsummering
  before: Førre steg
  later: Hald fram seinare
  manual: Rettleiing for denne sakstypen
  saves_itself: Alt blir lagra undervegs
  saving: Lagrar …
  saved: Lagra kl. {time}
  saved_but: Lagra kl. {time}. Nokre felt må rettast.
  not_saved: Ikkje lagra. Vi prøver igjen.
  go_on_anyway: Gå vidare og fyll ut dette seinare
  missing:
    one: Éin ting manglar før de kan sende inn
    other: '{count} ting manglar før de kan sende inn'
  change: Endre
  nothing_here: Ikkje fylt ut.
  declare: Ved å sende inn stadfestar {firm} at opplysningane er rette.
  submit: Send inn
receipt:
  title: Saka er send inn
  number: Saksnummer
  at: Motteken {when}
  next: Kva skjer no?
  mail: Kvitteringa kjem på e-post og ligg som PDF i saka.
  inspected: Vi kontrollerer at vedlegga kan opnast og har rett filtype. Blir eitt avvist, får de beskjed.
  expected: Vi reknar med å svare innan {day}.
  handled: Ein saksbehandlar hos {utility} tek saka.
  told: Treng vi meir frå dykk, får de beskjed.
  to_case: Gå til saka
  pdf: Last ned kvitteringa (PDF)
  pdf_soon: PDF-kvitteringa blir laga no og dukkar opp i saka om ein augneblink.
  another: "Neste: {title}"
