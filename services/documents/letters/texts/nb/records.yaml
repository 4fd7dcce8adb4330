record:
  sent_by: Sendt av
  generated: Dokumentet gjengir det som ble sendt i Entreprenørportalen.
  enclosures.one: Én fil fulgte med. Den er et eget dokument i saken.
  enclosures.other: '{count} filer fulgte med. De er egne dokumenter i saken.'
  filename:
    application: Innsendt skjema
    answer: Svar
    message: Beskjed
    appeal: Klage
    outcome: Utfall
    order: Bestilling
    internal: Notat
  fact:
    order: Bestilling
    kind: Arbeid
    starts_at: Planlagt tid
    until: Ny frist
    from: Fra foretak
    to: Til foretak
    former: Avgitt av
    new: Overtatt av
    unit: Enhet
    via: Lenke sendt til
    agent: Fullmektig
    appeal_body: Klageinstans
  title:
    attach_firm: Et foretak er knyttet til saken
    message_by_post: Brev til søkeren
    correct_registration: Registreringen er rettet
    cancel_registration: Registreringen er annullert
    remind: Varsel om at saken kan bli avsluttet
    remind_of_documentation: Påminnelse om dokumentasjon
    remind_of_duty: Påminnelse om oppgave
    remind_of_work: Påminnelse om å melde arbeidet ferdig
    warn_of_lapse: Varsel om at tillatelsen faller bort
    application: 'Innsendt skjema: {type}'
    answer: Svar på mangelbrev {letter}
    supplement: Ettersending
    message_in: Beskjed fra foretaket
    message_out: Beskjed til foretaket
    accept_notice: Meldingen er tatt til etterretning
    waive_items: Punkter i mangelbrev {letter} er frafalt
    withdraw_letter: Mangelbrev {letter} er trukket
    deliver_completion: Ferdigmelding
    return_documentation: Sluttdokumentasjonen må rettes
    return_item: Dokumentasjon må rettes
    approve_documentation: Sluttdokumentasjonen er godkjent
    answer_duty: Melding om utført oppgave
    withdraw: Saken er trukket
    close: Saken er avsluttet
    close_unaccepted: Saken er avsluttet, og meldingen er ikke godtatt
    undo_work_report: Meldingen om arbeidet er annullert
    reopen_notice: Meldingen er åpnet igjen
    reopen: Saken er gjenåpnet
    lapse: Tillatelsen har falt bort
    appeal: Klage på vedtak
    withdraw_appeal: Klagen er trukket
    notify_of_appeal: Varsel om klage
    notify_of_transfer: Et foretak har overtatt saken
    notify_of_withdrawn_appeal: Varsel om at klagen er trukket
    announce_reversal: Forhåndsvarsel om omgjøring av vedtak
    drop_reversal: Varselet om omgjøring er trukket
    reverse_decision: Omgjøring av vedtak
    overturn_reversal: Klagen på omgjøringen har ført fram
    release_hold: Stansen i arbeidet er opphevet
    end_permit: Tillatelsen er avsluttet
    restore_permit: Tillatelsen gjelder igjen
    cancel_appeal: Klagen var registrert ved en feil
    admit_appeal: Klagen tas til behandling
    confirm_timely: Klagen kom i tide
    reject_appeal: Klagen er avvist
    send_on_appeal: Klagen er sendt til klageinstansen
    overturn_decision: Vedtaket er opphevet etter klage
    uphold_decision: Vedtaket er opprettholdt etter klage
    transfer: Saken er overført til et annet foretak
    ask_for_new_application: Nytt foretak må søke på nytt
    extend: Lengre saksbehandlingstid
    set_answer_date: Ny svarfrist for mangelbrev {letter}
    time_requested: Søknad om lengre frist
    time_granted: Lengre frist er innvilget
    time_refused: Lengre frist er avslått
    order_work: Bestilling {order}
    order_change: Bestilling {order} er endret
    order_cancel: Bestilling {order} er avbestilt
    order_accept: Bestilling {order} er bekreftet
    order_move: Bestilling {order} er planlagt på nytt
    order_reject: Bestilling {order} er avvist
    order_postpone: Bestilling {order} er utsatt
    order_wasted_trip: Bomtur på bestilling {order}
    order_complete: Bestilling {order} er utført
    order_report_fault: Feil funnet ved kontroll {order}
    order_reopen: Bestilling {order} er gjenåpnet
    opinion: Intern uttalelse
    notes: Notater og merknader i saken
    owner_confirmed: Fullmakt fra eieren, bekreftet med lenke
    owner_objected: Innsigelse fra eieren
    owner_signed: Underskrevet fullmakt fra eieren
  owner: Eieren
  registered: Dokumentet gjengir det som er registrert i Entreprenørportalen.
  authority: Mottakeren av lenken har bekreftet å være eier, og at foretaket har fullmakt til å søke i denne saken.
  link_proves: Svaret viser at noen har tilgang til telefonen eller e-postkassen som lenken ble sendt til. Det beviser ikke identitet.
  registered_by: Registrert av
  received: Mottatt
  other_party: En annen part
# What the law says that these letters must contain.
formal:
  announce_reversal: Dette er et forhåndsvarsel (forvaltningsloven §[advance_notice]), ikke et vedtak. Vedtaket gjelder til dere får annen beskjed. Skriv til oss, og oppgi saksnummeret. Dere har rett til å se dokumentene i saken (§[party_access]).
  reverse_decision: Dere kan klage skriftlig til oss på omgjøringen innen tre uker fra dere mottar dette brevet (forvaltningsloven §[right_of_appeal]). Endrer vi den ikke, sender vi klagen til klageinstansen. Dere har rett til å se dokumentene i saken (§[party_access]), og kan be om at omgjøringen ikke blir gjennomført før klagen er avgjort (§[deferral]). Det nye vedtaket får sin egen klagefrist.
  reject_appeal: Endrer vi ikke avvisningen etter en klage, sender vi klagen til klageinstansen. Dere har rett til å se dokumentene i saken (forvaltningsloven §[party_access]).
  overturn_decision: Blir vedtaket endret til gunst for dere, kan dere kreve dekket vesentlige og nødvendige sakskostnader. Kravet må komme til oss senest tre uker etter at dere har fått det nye vedtaket (forvaltningsloven §[costs]).
  ground:
    no_detriment: Omgjøringen er ikke til skade for noen som vedtaket retter seg mot eller direkte tilgodeser (forvaltningsloven §[reversal_no_detriment]).
    not_notified: Vedtaket var ikke kommet fram til dere (forvaltningsloven §[reversal_not_notified]).
    invalid: Vedtaket må anses ugyldig (forvaltningsloven §[reversal_invalid]).
    other_basis: Adgangen til å omgjøre følger av annen lov, av vedtaket selv eller av alminnelige forvaltningsrettslige regler (forvaltningsloven §[reversal_other_basis]).
  notice_omitted:
    heard: Dere har alt uttalt dere om dette, eller hatt rimelig tid til det (forvaltningsloven §[advance_notice]).
    urgent: Vi har ikke ventet på en uttalelse, fordi omgjøringen ellers kunne kommet for sent (forvaltningsloven §[no_notice_urgent]).
    no_address: Vi har ikke varslet på forhånd, fordi vi ikke hadde noen kjent adresse (forvaltningsloven §[no_notice_address]).
