record:
  sent_by: Sendt av
  generated: Dokumentet gjev att det som vart sendt i Entreprenørportalen.
  enclosures.one: Éi fil følgde med. Ho er eit eige dokument i saka.
  enclosures.other: '{count} filer følgde med. Dei er eigne dokument i saka.'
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
    starts_at: Planlagd tid
    until: Ny frist
    from: Frå føretak
    to: Til føretak
    former: Gitt frå seg av
    new: Overteken av
    unit: Eining
    via: Lenkje send til
    agent: Fullmektig
    appeal_body: Klageinstans
  title:
    attach_firm: Eit føretak er knytt til saka
    message_by_post: Brev til søkjaren
    correct_registration: Registreringa er retta
    cancel_registration: Registreringa er annullert
    remind: Varsel om at saka kan bli avslutta
    remind_of_documentation: Påminning om dokumentasjon
    remind_of_duty: Påminning om oppgåve
    remind_of_work: Påminning om å melde arbeidet ferdig
    warn_of_lapse: Varsel om at løyvet fell bort
    application: 'Innsendt skjema: {type}'
    answer: Svar på mangelbrev {letter}
    supplement: Ettersending
    message_in: Beskjed frå føretaket
    message_out: Beskjed til føretaket
    accept_notice: Meldinga er teken til vitande
    waive_items: Punkt i mangelbrev {letter} er fråfalne
    withdraw_letter: Mangelbrev {letter} er trekt
    deliver_completion: Ferdigmelding
    return_documentation: Sluttdokumentasjonen må rettast
    return_item: Dokumentasjon må rettast
    approve_documentation: Sluttdokumentasjonen er godkjend
    answer_duty: Melding om utført oppgåve
    withdraw: Saka er trekt
    close: Saka er avslutta
    close_unaccepted: Saka er avslutta, og meldinga er ikkje godteken
    undo_work_report: Meldinga om arbeidet er annullert
    reopen_notice: Meldinga er opna att
    reopen: Saka er opna att
    lapse: Løyvet har falle bort
    appeal: Klage på vedtak
    withdraw_appeal: Klaga er trekt
    notify_of_appeal: Varsel om klage
    notify_of_transfer: Eit føretak har teke over saka
    notify_of_withdrawn_appeal: Varsel om at klaga er trekt
    announce_reversal: Førehandsvarsel om omgjering av vedtak
    drop_reversal: Varselet om omgjering er trekt
    reverse_decision: Omgjering av vedtak
    overturn_reversal: Klaga på omgjeringa har ført fram
    release_hold: Stansen i arbeidet er oppheva
    end_permit: Løyvet er avslutta
    restore_permit: Løyvet gjeld igjen
    cancel_appeal: Klaga var registrert ved ein feil
    admit_appeal: Klaga blir teken til behandling
    confirm_timely: Klaga kom i tide
    reject_appeal: Klaga er avvist
    send_on_appeal: Klaga er send til klageinstansen
    overturn_decision: Vedtaket er oppheva etter klage
    uphold_decision: Vedtaket står ved lag etter klage
    transfer: Saka er overført til eit anna føretak
    ask_for_new_application: Nytt føretak må søkje på nytt
    extend: Lengre saksbehandlingstid
    set_answer_date: Ny svarfrist for mangelbrev {letter}
    time_requested: Søknad om lengre frist
    time_granted: Lengre frist er innvilga
    time_refused: Lengre frist er avslått
    order_work: Bestilling {order}
    order_change: Bestilling {order} er endra
    order_cancel: Bestilling {order} er avbestilt
    order_accept: Bestilling {order} er stadfesta
    order_move: Bestilling {order} er planlagd på nytt
    order_reject: Bestilling {order} er avvist
    order_postpone: Bestilling {order} er utsett
    order_wasted_trip: Bomtur på bestilling {order}
    order_complete: Bestilling {order} er utført
    order_report_fault: Feil funnen ved kontroll {order}
    order_reopen: Bestilling {order} er opna att
    opinion: Intern uttale
    notes: Notat og merknader i saka
    owner_confirmed: Fullmakt frå eigaren, stadfesta med lenkje
    owner_objected: Motsegn frå eigaren
    owner_signed: Underskriven fullmakt frå eigaren
  owner: Eigaren
  registered: Dokumentet gir att det som er registrert i Entreprenørportalen.
  authority: Mottakaren av lenkja har stadfesta å vere eigar, og at føretaket har fullmakt til å søkje i denne saka.
  link_proves: Svaret viser at nokon har tilgang til telefonen eller e-postkassa som lenkja vart send til. Det beviser ikkje identitet.
  registered_by: Registrert av
  received: Motteke
  other_party: Ein annan part
# What the law says that these letters must contain.
formal:
  announce_reversal: Dette er eit førehandsvarsel (forvaltningslova §[advance_notice]), ikkje eit vedtak. Vedtaket gjeld til de får annan beskjed. Skriv til oss, og oppgi saksnummeret. De har rett til å sjå dokumenta i saka (§[party_access]).
  reverse_decision: De kan klage skriftleg til oss på omgjeringa innan tre veker frå de får dette brevet (forvaltningslova §[right_of_appeal]). Endrar vi ho ikkje, sender vi klaga til klageinstansen. De har rett til å sjå dokumenta i saka (§[party_access]), og kan be om at omgjeringa ikkje blir gjennomført før klaga er avgjord (§[deferral]). Det nye vedtaket får sin eigen klagefrist.
  reject_appeal: Endrar vi ikkje avvisinga etter ei klage, sender vi klaga til klageinstansen. De har rett til å sjå dokumenta i saka (forvaltningslova §[party_access]).
  overturn_decision: Blir vedtaket endra til gunst for dykk, kan de krevje dekt vesentlege og nødvendige sakskostnader. Kravet må kome til oss seinast tre veker etter at de har fått det nye vedtaket (forvaltningslova §[costs]).
  ground:
    no_detriment: Omgjeringa er ikkje til skade for nokon som vedtaket rettar seg mot eller direkte tilgodeser (forvaltningslova §[reversal_no_detriment]).
    not_notified: Vedtaket var ikkje kome fram til dykk (forvaltningslova §[reversal_not_notified]).
    invalid: Vedtaket må reknast som ugyldig (forvaltningslova §[reversal_invalid]).
    other_basis: Høvet til å gjere om følgjer av anna lov, av vedtaket sjølv eller av allmenne forvaltningsrettslege reglar (forvaltningslova §[reversal_other_basis]).
  notice_omitted:
    heard: De har alt uttalt dykk om dette, eller hatt rimeleg tid til det (forvaltningslova §[advance_notice]).
    urgent: Vi har ikkje venta på ei fråsegn, fordi omgjeringa elles kunne kome for seint (forvaltningslova §[no_notice_urgent]).
    no_address: Vi har ikkje varsla på førehand, fordi vi ikkje hadde nokon kjend adresse (forvaltningslova §[no_notice_address]).
