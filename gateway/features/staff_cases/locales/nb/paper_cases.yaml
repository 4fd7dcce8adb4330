from_applicant:
  title: Registrer noe som er mottatt
  lead: Det som kom fra {name} utenom portalen.
  reply: Svar på mangelbrev
  other_party: Klage fra eieren eller en annen part
  action:
    supplement: Ettersending
    request_more_time: Ønske om mer tid
    withdraw: Søkeren trekker saken
    report_start: Melding om oppstart
    deliver_item: Dokumentasjon
    deliver_completion: Ferdigmelding
    deliver_final_documentation: All dokumentasjon er levert
    answer_duty: Melding om utført oppgave
    appeal: Klage fra den som fikk vedtaket
    withdraw_appeal: Klagen trekkes
  not_open: Dette kan ikke registreres slik saken står nå.
  received_help: Frister regnes fra denne dagen.
  answered: Hvilke punkter er besvart?
  answered_help: De andre punktene står åpne.
  no_item: Ingen av punktene
  no_item_yes: Registrer det som en ettersending
  same_person: Hvem er den nye tiltakshaveren?
  same_person_yes: Søkeren selv. Rett mottakeren av brev og faktura.
  same_person_no: En annen. Søkeren får fortsatt brev og faktura.
  text: Hva skriver søkeren?
  reason: Søkerens begrunnelse
  until: Ønsket frist
  until_help: Du innvilger eller avslår på sakens side etterpå.
  started_on: Arbeidet startet
  completed_on: Arbeidet var ferdig
  day_help: Uten dato brukes mottaksdagen.
  keep_orders: Bestillingene står ved lag
  cancel_orders: Avbestill dem
  delivered: Hva er levert?
  appeal_text: Hva gjelder klagen?
  appeal_help: Teksten står i brevet til klageinstansen.
  posted_on_help: Datoen på poststempelet. Klagen er i tide hvis den er postlagt innen fristen.
  posted_on: Postlagt
  submit: Registrer
  registered: Mottatt {day}. Registrert av {name}.
  registered_by: registrert av {name}
  by_other_party: Fra en annen part enn søkeren. Klagen er en egen sak, og søkeren kan be om å få se den.
  read_by_both: Oppheves vedtaket, får også søkeren i den påklagde saken lese begrunnelsen. Ikke skriv noe skjermet i den.
  appeal_too: Vil dere også klage, skriver dere klagen under Beskjeder innen klagefristen. Da behandler vi klagene sammen.
  more_appeals: Kommer det flere klager, legger du dem til som dokumenter og behandler dem sammen.
  other_than: Klage fra en annen enn {name}
  own_appeal: Klager den som fikk vedtaket eller pålegget, registrerer du klagen fra den saken, ikke her.
posting:
  title: Brev som skal sendes
  lead: Portalen sender ikke brev til privatpersoner. Skriv dem ut, send dem, og merk dem som sendt.
  state:
    waiting: Ikke sendt
    sent: Sendt
    not_needed: Skal ikke sendes
  waiting:
    one: Ett brev er ikke sendt.
    other: "{count} brev er ikke sendt."
  go: Skriv ut og send
  must_post: Brevet må sendes i posten.
  none: Ingen brev her.
  overtaken:
    case_changed: Utdatert. Saken er endret siden brevet ble skrevet, så det bør ikke sendes.
    date_passed: Utdatert. Datoen i brevet er passert, så mottakeren trenger en ny.
  replace: Skriv på nytt
  wrong_address: Adressen er siden rettet til {address}. Kom ikke brevet fram, flytter du det tilbake til «Ikke sendt» og sender det på nytt.
  choose_all: Velg alle
  shown: Viser {shown} av {total}.
  written: Skrevet {day}
  print: Skriv ut de valgte
  print_help: Skriv ut ensidig, så hvert brev får sine egne ark.
  sent_on: Sendt dato
  sent_on_help: Svarfrister regnes fra denne dagen, og klagefrister fra tre virkedager senere.
  mark_sent: Merk som sendt
  undo: Flytt tilbake til «Ikke sendt»
  appeal_waits: Klagefristen begynner å løpe når brevet er sendt.
  no_letterhead: Brevene mangler vannverkets postadresse, telefon og e-post. En administrator legger dem inn.
  timeline:
    request_information: Mangelbrev skrevet
    answer_interim: Foreløpig svar skrevet
    return_documentation: Dokumentasjonen må rettes
    remind: Varsel om avslutning skrevet
    receive: Saken har fått saksnummer
    remind_of_documentation: Påminning skrevet
    remind_of_duty: Påminning skrevet
    remind_of_work: Påminning skrevet
    warn_of_lapse: Varsel om bortfall skrevet
unlinked:
  title: Klager som ikke er knyttet til vedtaket
  lead: Disse klagene er registrert på papir uten at saken de gjelder, ble endret.
  about: Gjelder {number}. Mottatt {day}.
  cannot: Den saken finnes ikke, eller har ikke et eldre vedtak som kan påklages nå. Sjekk saksnummeret på klagen.
  overturned: Klagen førte fram, men vedtaket står fortsatt. Når en godkjenner knytter dem sammen, oppheves vedtaket.
  link: Knytt til vedtaket
  elsewhere: Ordnet på annen måte
  none: Alle klager er knyttet til vedtaket sitt.
action:
  cancel_registration: Annuller registreringen
reason:
  has_firm: Saken tilhører et foretak.
  was_decided: Det er gjort vedtak i saken tidligere.
timeline:
  attach_firm: Et foretak er knyttet til saken
  cancel_appeal: Klagen var registrert ved en feil
  notify_of_appeal: Varsel om klagen skrevet
  notify_of_withdrawn_appeal: Varsel om trukket klage skrevet
  cancel_registration: Registreringen er annullert
  correct_registration: Registreringen er rettet
  link_appeal: Klagen er knyttet til vedtaket
  settle_unlinked_appeal: Klagen er fulgt opp på annen måte
  post_letter: Brev sendt
  notify_of_transfer: Brev til søkeren om foretaket
  reissue_letter: Brevet er skrevet på nytt
  unpost_letter: Brevet er likevel ikke sendt
sent_message:
  case_attached: Knyttet til en sak
trail:
  did:
    registration_corrected: Registrering rettet
    posting_recorded: Frister oppdatert etter utsending
    person_notified: Brev skrevet til søkeren
    receipt_reissued: Kvittering skrevet på nytt
    letter_posted: Sendt dato for brev endret
    posting_changed: Endret om et brev skal sendes
