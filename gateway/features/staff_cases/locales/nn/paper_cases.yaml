from_applicant:
  title: Registrer noko som er motteke
  lead: Det som kom frå {name} utanom portalen.
  reply: Svar på mangelbrev
  other_party: Klage frå eigaren eller ein annan part
  action:
    supplement: Ettersending
    request_more_time: Ønske om meir tid
    withdraw: Søkjaren trekkjer saka
    report_start: Melding om oppstart
    deliver_item: Dokumentasjon
    deliver_completion: Ferdigmelding
    deliver_final_documentation: All dokumentasjon er levert
    answer_duty: Melding om utført oppgåve
    appeal: Klage frå den som fekk vedtaket
    withdraw_appeal: Klaga blir trekt
  not_open: Dette kan ikkje registrerast slik saka står no.
  received_help: Fristar blir rekna frå denne dagen.
  answered: Kva punkt er svara på?
  answered_help: Dei andre punkta står opne.
  no_item: Ingen av punkta
  no_item_yes: Registrer det som ei ettersending
  same_person: Kven er den nye tiltakshavaren?
  same_person_yes: Søkjaren sjølv. Rett mottakaren av brev og faktura.
  same_person_no: Ein annan. Søkjaren får framleis brev og faktura.
  text: Kva skriv søkjaren?
  reason: Grunngivinga til søkjaren
  until: Ønskt frist
  until_help: Du innvilgar eller avslår på sida til saka etterpå.
  started_on: Arbeidet starta
  completed_on: Arbeidet var ferdig
  day_help: Utan dato blir mottaksdagen brukt.
  keep_orders: Bestillingane står ved lag
  cancel_orders: Avbestill dei
  delivered: Kva er levert?
  appeal_text: Kva gjeld klaga?
  appeal_help: Teksten står i brevet til klageinstansen.
  posted_on_help: Datoen på poststempelet. Klaga er i tide om ho er postlagd innan fristen.
  posted_on: Postlagd
  submit: Registrer
  registered: Motteke {day}. Registrert av {name}.
  registered_by: registrert av {name}
  by_other_party: Frå ein annan part enn søkjaren. Klaga er ei eiga sak, og søkjaren kan be om å få sjå henne.
  read_by_both: Blir vedtaket oppheva, får òg søkjaren i den påklaga saka lese grunngivinga. Ikkje skriv noko skjerma i henne.
  appeal_too: Vil de også klage, skriv de klaga under Beskjedar innan klagefristen. Då behandlar vi klagene saman.
  more_appeals: Kjem det fleire klager, legg du dei til som dokument og behandlar dei saman.
  other_than: Klage frå ein annan enn {name}
  own_appeal: Klagar den som fekk vedtaket eller pålegget, registrerer du klaga frå den saka, ikkje her.
posting:
  title: Brev som skal sendast
  lead: Portalen sender ikkje brev til privatpersonar. Skriv dei ut, send dei, og merk dei som sende.
  state:
    waiting: Ikkje sendt
    sent: Sendt
    not_needed: Skal ikkje sendast
  waiting:
    one: Eitt brev er ikkje sendt.
    other: "{count} brev er ikkje sende."
  go: Skriv ut og send
  must_post: Brevet må sendast i posten.
  none: Ingen brev her.
  overtaken:
    case_changed: Utdatert. Saka er endra sidan brevet vart skrive, så det bør ikkje sendast.
    date_passed: Utdatert. Datoen i brevet er passert, så mottakaren treng ein ny.
  replace: Skriv på nytt
  wrong_address: Adressa er sidan retta til {address}. Kom ikkje brevet fram, flyttar du det tilbake til «Ikkje sendt» og sender det på nytt.
  choose_all: Vel alle
  shown: Viser {shown} av {total}.
  written: Skrive {day}
  print: Skriv ut dei valde
  print_help: Skriv ut einsidig, så kvart brev får sine eigne ark.
  sent_on: Sendt dato
  sent_on_help: Svarfristar blir rekna frå denne dagen, og klagefristar frå tre verkedagar seinare.
  mark_sent: Merk som sendt
  undo: Flytt tilbake til «Ikkje sendt»
  appeal_waits: Klagefristen byrjar å gå når brevet er sendt.
  no_letterhead: Breva manglar postadressa, telefonen og e-posten til vassverket. Ein administrator legg dei inn.
  timeline:
    request_information: Mangelbrev skrive
    answer_interim: Førebels svar skrive
    return_documentation: Dokumentasjonen må rettast
    remind: Varsel om avslutting skrive
    receive: Saka har fått saksnummer
    remind_of_documentation: Påminning skriven
    remind_of_duty: Påminning skriven
    remind_of_work: Påminning skriven
    warn_of_lapse: Varsel om bortfall skrive
unlinked:
  title: Klager som ikkje er knytte til vedtaket
  lead: Desse klagene er registrerte på papir utan at saka dei gjeld, vart endra.
  about: Gjeld {number}. Motteken {day}.
  cannot: Den saka finst ikkje, eller har ikkje eit eldre vedtak som kan påklagast no. Sjekk saksnummeret på klaga.
  overturned: Klaga førte fram, men vedtaket står framleis. Når ein godkjennar knyter dei saman, blir vedtaket oppheva.
  link: Knyt til vedtaket
  elsewhere: Ordna på annan måte
  none: Alle klager er knytte til vedtaket sitt.
action:
  cancel_registration: Annuller registreringa
reason:
  has_firm: Saka høyrer til eit føretak.
  was_decided: Det er gjort vedtak i saka tidlegare.
timeline:
  attach_firm: Eit føretak er knytt til saka
  cancel_appeal: Klaga var registrert ved ein feil
  notify_of_appeal: Varsel om klaga skrive
  notify_of_withdrawn_appeal: Varsel om trekt klage skrive
  cancel_registration: Registreringa er annullert
  correct_registration: Registreringa er retta
  link_appeal: Klaga er knytt til vedtaket
  settle_unlinked_appeal: Klaga er følgd opp på annan måte
  post_letter: Brev sendt
  notify_of_transfer: Brev til søkjaren om føretaket
  reissue_letter: Brevet er skrive på nytt
  unpost_letter: Brevet er likevel ikkje sendt
sent_message:
  case_attached: Knytt til ei sak
trail:
  did:
    registration_corrected: Registrering retta
    posting_recorded: Fristar oppdaterte etter utsending
    person_notified: Brev skrive til søkjaren
    receipt_reissued: Kvittering skriven på nytt
    letter_posted: Sendt dato for brev endra
    posting_changed: Endra om eit brev skal sendast
