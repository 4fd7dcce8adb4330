trail:
  of_case: Sporing av saka
  case: Saksnummer
  service: Del av portalen
  services:
    all: Heile portalen
    identity: Brukarar og innlogging
    cases: Saker
    documents: Dokument
    notify: Meldingar og vakt
  what: Kva
  anything: Alt
  who_is_meant: Kven meiner du?
  nobody: Ingen heiter det. Skriv namn eller e-postadresse.
  chosen: Viser berre
  clear: Vis alle
  erased: sletta person
  system: Systemet
  stranger: Ukjend
  missing: Noko manglar
  missing_words: Desse delane svara ikkje. Det dei har skrive er ikkje med her. Prøv igjen om litt.
  chain_whole: Ubroten
  chain_broken: Broten ved post {position}
  chain_unchecked: Ikkje kontrollert
  check: Kontroller heile kjeda
  entry: Post {position} av {length}
  one_chain: Éi kjede
  one_chain_words: Kvar post byggjer på den førre. Er ein post endra, lagd til eller fjerna, ser du det her.
  kind:
    contacts: Kontaktpunkt
    case: Sak
    reads: Lesing i sak
    zone: Sone
    case_type: Sakstype
    catalogue: Katalog
    freeze: Nedetid
    exemption: Unntak
    incident: Akutt hending
    on_call: Vaktliste
    news: Nyhende
    news_readers: Nyhende på e-post
    subscriptions: Varsel til innbyggjarar
    preferences: Varsel
    public_files: Bilete og vedlegg
    public_notice: Driftsmelding
    document: Dokument
    delivery: Utsending
    inbox: Stansa hending
    webhook: Webhook
    api_key: API-nøkkel
  did:
    document_published: Dokument lagt i saka
    document_put_in: Dokument frå vassverket lagt i saka
    document_shielded: Dokument skjerma
    journal_kept: Internt eller skjerma dokument endra
    shielding_lifted: Skjerming oppheva
    contact_point_changed: Kontaktpunkt endra
    zone_contact_set: Kontakten til sona endra
    address_bounced: Adresse tek ikkje imot
    webhook_created: Webhook laga
    webhook_deleted: Webhook sletta
    webhook_paused: Webhook stansa
    webhook_replayed: Webhook send på nytt
    webhook_resumed: Webhook starta igjen
    webhook_secret_rotated: Webhook fekk ny nøkkel
    api_key_created: API-nøkkel laga
    api_key_expiring: API-nøkkel går snart ut
    api_key_revoked: API-nøkkel avslutta
    api_key_used: API-nøkkel brukt
    calendar_address_dropped: Kalenderadresse avslutta
    calendar_address_made: Kalenderadresse laga
    case_assigned: Saksbehandlar sett
    case_created: Utkast oppretta
    case_followed: Sak som gjeld ei anna, send inn
    case_received: Sak motteken
    case_routed: Sak flytt til sone
    case_submitted: Sak send inn
    case_type_published: Sakstype publisert
    case_type_draft_discarded: Utkast til sakstype forkasta
    case_withdrawn: Sak trekt
    catalogue_configured: Gamle skjema sette opp
    code_issued: Eingongskode send
    own_reference_changed: Referansen til føretaket endra
    contact_changed: Kontaktperson endra
    contact_configured: Kontaktpunkt sett opp
    data_exported: Eigne opplysningar lasta ned
    decision_proposed: Vedtak foreslått
    decision_recorded: Vedtak fatta
    decision_opened: Vedtaksbrev opna av føretaket
    decision_unopened: Vedtaksbrev ikkje opna etter ei veke
    decision_reminded: Nytt varsel om vedtak sendt
    delivery_resent: Melding send på nytt
    device_seen: Innlogging frå ny eining
    document_accepted: Fil kontrollert
    document_read: Fil opna
    document_rejected: Fil avvist
    document_uploaded: Fil lasta opp
    document_withdrawn: Virus funne i godteken fil
    documents_entered: Filer førte i journalen
    journal_restated: Journalen fylt ut
    entry_corrected: Journalpost retta
    public_journal_set: Offentleg journal endra
    retention_rule_proposed: Kassasjonsregel føreslått
    retention_rule_approved: Kassasjonsregel godkjend
    retention_rule_ended: Kassasjonsregel avslutta
    disposal_ordered: Sak klar for kassasjon
    case_disposed: Sak kassert
    file_missing: Fil borte frå lageret
    file_damaged: Fil skadd i lageret
    file_whole_again: Fil i lageret heil igjen
    file_unclaimed: Fil utan dokument oppdaga
    file_erased: Fil utan dokument sletta
    files_removed: Filer sletta før dei vart sende
    draft_expired: Gløymt utkast fjerna
    draft_expiring: Varsla om gløymt utkast
    event_replayed: Stansa hending køyrd på nytt
    exemption_granted: Unntak frå nedetid gjeve
    exemption_revoked: Unntak frå nedetid avslutta
    factor_changed: Innloggingsmåte endra
    firm_approved: Føretak godkjent
    firm_changed_on_case: Saka fekk nytt føretak
    firm_changed: Føretak endra
    firm_confirmed: Føretaket stadfesta opplysningane
    firm_link_issued: Lenkje send til føretaket
    firm_merged: Føretak slått saman
    firm_name_asked: Føretak bad om nytt namn
    firm_name_decided: Nytt namn på føretak vurdert
    firm_professions_asked: Føretak bad om nye fagområde
    firm_professions_decided: Nye fagområde for føretak vurderte
    firm_registered: Føretak registrert
    firm_rejected: Føretak avslått
    firm_replaced: Føretak bytt på saka
    firm_suspended: Føretak sperra
    freeze_changed: Nedetid endra
    freeze_comes_up: Minna om nedetid
    inactivity_warned: Varsla om ubrukt konto
    person_deactivated: Sperra ubrukt konto
    successor_chosen: Vald til å ta over etter ein kollega
    firm_address_replaced: E-postadressa til føretaket bytt
    incident_water_changed: Vatnet stengt eller sett på ved hending
    firm_handled_incident: Hending utbetra av føretak
    application_owed: Føretak bede om melding etter hastearbeid
    documentation_owed: Føretak bede om å ta vare på dokumentasjon etter hastearbeid
    incident_acknowledged: Akutt hending kvittert
    incident_changed: Akutt hending følgd opp
    incident_photo_removed: Bilete av akutt hending fjerna
    incident_reported: Akutt hending meld
    incident_reopened: Lukka akutt hending opna att
    incident_resolved: Akutt hending lukka
    information_requested: Mangelbrev sendt
    invitation_accepted: Invitasjon godteken
    invitation_sent: Invitasjon send
    invitation_withdrawn: Invitasjon trekt
    letter_issued: Brev journalført
    letter_prepared: Mangelbrev påbyrja
    link_issued: Lenkje send
    login_refused_unknown: Innlogging avvist, ukjend adresse
    login_refused: Innlogging avvist
    message_sent: Beskjed send
    messages_waiting: Varsla om ulesne beskjedar
    mobile_enrolled: Mobilnummer registrert
    new_application_needed: Ny søknad trengst
    news_published: Nyhende publisert
    news_withdrawn: Nyhende teke ned
    preferences_set: Varsel valde
    public_files_changed: Bilete og vedlegg endra
    public_file_inspected: Fil til publisering kontrollert
    public_notice_written: Driftsmelding skriven
    public_notice_published: Driftsmelding publisert
    public_notice_discarded: Utkast til driftsmelding forkasta
    public_notice_released_alone: Driftsmelding frigjeven av den som skreiv henne
    news_confirmed: Nyhende på e-post stadfesta
    subscription_confirmed: Innbyggjar meld på varsel
    subscription_ended: Innbyggjar meld av varsel
    news_ended: Nyhende på e-post avslutta
    news_written: Nyhende skrive
    note_written: Internt notat skrive
    receipt_issued: Kvittering journalført
    rotation_set: Turnus endra
    rotation_removed: Turnus fjerna
    override_made: Vikar sett inn
    override_removed: Vikar fjerna
    swap_asked: Spurt om vaktbyte
    swap_answered: Svart på vaktbyte
    escalation_plan_set: Varsling av hendingar endra
    test_call: Prøve av varslinga
    on_call_changed: Vaktliste endra
    page_accepted: Vakta ringd opp
    party_answered: Føretak svara på invitasjon
    party_ended: Føretak teke av saka
    party_invited: Føretak invitert til saka
    password_changed: Passord bytt
    person_changed: Person endra
    person_erased: Person sletta
    phone_release_asked: Tapt mobil meld
    phone_released: Tapt mobil frigjeven
    photo_accepted: Bilete av akutt hending kontrollert
    photo_refused: Bilete av akutt hending ikkje teke imot
    proposal_declined: Forslag sendt tilbake
    provider_access_ended: Tilgang frå innlogginga til vassverket avslutta
    provider_vouched: Innlogga med vassverket si eiga innlogging
    qualification_decided: Kompetanse vurdert
    qualification_deleted: Kompetanse sletta
    qualification_ending: Kompetanse går snart ut
    qualification_stated: Kompetanse oppgjeven
    recovery_code_used: Gjenopprettingskode brukt
    rules_set: Oppsett endra
    session_ended: Økt avslutta
    session_opened: Logga inn
    shift_note_written: Vaktnotat skrive
    source_resolved: Akutte hendingar frå éin avsendar lukka
    standing_changed: Tilgang eller roller endra
    statement_given: Uttale gjeven
    stepped_up: Stadfesta på nytt
    supplement_accepted: Ettersending godteken
    supplement_sent: Ettersending send
    suspension_lifted: Sperring oppheva
    trail_exported: Sporinga lasta ned
    trail_read: Sporinga lesen
    users_imported: Brukarar importerte
    utility_configured: Vassverket sett opp
    zone_configured: Sone sett opp
    zone_set: Sone endra
    case_opened: Opna saka
    list_exported: Lasta ned ei liste
    deemed_grant_warned: Varsel om seksvekersfristen
    meter_looked_up: Målar slått opp
    meter_corrected: Målar retta
    appeal_settled_elsewhere: Klage følgd opp på annan måte
    meter_job_dismissed: Målarjobb halden utanfor fakturering
    meter_work_confirmed: Målaropplysningar kontrollerte
    meter_fact_withdrawn: Opplysning om målar sletta
    meter_work_reported: Målarnummer eller stand meldt
    meter_swaps_exported: Målarbyte henta ut
    meters_imported: Målarar importerte
    owner_answered: Svar frå eigaren
    owner_link_issued: Lenkje send til eigaren
    repair_letter_ordered: Førehandsvarsel eller pålegg gitt
