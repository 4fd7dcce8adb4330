trail:
  of_case: Sporing av saken
  case: Saksnummer
  service: Del av portalen
  services:
    all: Hele portalen
    identity: Brukere og innlogging
    cases: Saker
    documents: Dokumenter
    notify: Meldinger og vakt
  what: Hva
  anything: Alt
  who_is_meant: Hvem mener du?
  nobody: Ingen heter det. Skriv navn eller e-postadresse.
  chosen: Viser bare
  clear: Vis alle
  erased: slettet person
  system: Systemet
  stranger: Ukjent
  missing: Noe mangler
  missing_words: Disse delene svarte ikke. Det de har skrevet er ikke med her. Prøv igjen om litt.
  chain_whole: Ubrutt
  chain_broken: Brutt ved post {position}
  chain_unchecked: Ikke kontrollert
  check: Kontroller hele kjeden
  entry: Post {position} av {length}
  one_chain: Én kjede
  one_chain_words: Hver post bygger på den forrige. Er en post endret, lagt til eller fjernet, ser du det her.
  kind:
    contacts: Kontaktpunkter
    case: Sak
    reads: Lesing i sak
    zone: Sone
    case_type: Sakstype
    catalogue: Katalog
    freeze: Nedetid
    exemption: Unntak
    incident: Akutt hendelse
    on_call: Vaktliste
    news: Nyhet
    news_readers: Nyheter på e-post
    subscriptions: Varsel til innbyggere
    preferences: Varsler
    public_files: Bilder og vedlegg
    public_notice: Driftsmelding
    document: Dokument
    delivery: Utsending
    inbox: Stanset hendelse
    webhook: Webhook
    api_key: API-nøkkel
  did:
    document_published: Dokument lagt i saken
    document_put_in: Dokument fra vannverket lagt i saken
    document_shielded: Dokument skjermet
    journal_kept: Internt eller skjermet dokument endret
    shielding_lifted: Skjerming opphevet
    contact_point_changed: Kontaktpunkt endret
    zone_contact_set: Sonens kontakt endret
    address_bounced: Adresse tar ikke imot
    webhook_created: Webhook laget
    webhook_deleted: Webhook slettet
    webhook_paused: Webhook stanset
    webhook_replayed: Webhook sendt på nytt
    webhook_resumed: Webhook startet igjen
    webhook_secret_rotated: Webhook fikk ny nøkkel
    api_key_created: API-nøkkel laget
    api_key_expiring: API-nøkkel går snart ut
    api_key_revoked: API-nøkkel avsluttet
    api_key_used: API-nøkkel brukt
    calendar_address_dropped: Kalenderadresse avsluttet
    calendar_address_made: Kalenderadresse laget
    case_assigned: Saksbehandler satt
    case_created: Utkast opprettet
    case_followed: Sak som gjelder en annen, sendt inn
    case_received: Sak mottatt
    case_routed: Sak flyttet til sone
    case_submitted: Sak sendt inn
    case_type_published: Sakstype publisert
    case_type_draft_discarded: Utkast til sakstype forkastet
    case_withdrawn: Sak trukket
    catalogue_configured: Gamle skjema satt opp
    code_issued: Engangskode sendt
    own_reference_changed: Foretakets referanse endret
    contact_changed: Kontaktperson endret
    contact_configured: Kontaktpunkt satt opp
    data_exported: Egne opplysninger lastet ned
    decision_proposed: Vedtak foreslått
    decision_recorded: Vedtak fattet
    decision_opened: Vedtaksbrev åpnet av foretaket
    decision_unopened: Vedtaksbrev ikke åpnet etter en uke
    decision_reminded: Nytt varsel om vedtak sendt
    delivery_resent: Melding sendt på nytt
    device_seen: Innlogging fra ny enhet
    document_accepted: Fil kontrollert
    document_read: Fil åpnet
    document_rejected: Fil avvist
    document_uploaded: Fil lastet opp
    document_withdrawn: Virus funnet i godtatt fil
    documents_entered: Filer ført i journalen
    journal_restated: Journalen fylt ut
    entry_corrected: Journalpost rettet
    public_journal_set: Offentlig journal endret
    retention_rule_proposed: Kassasjonsregel foreslått
    retention_rule_approved: Kassasjonsregel godkjent
    retention_rule_ended: Kassasjonsregel avsluttet
    disposal_ordered: Sak klar for kassasjon
    case_disposed: Sak kassert
    file_missing: Fil borte fra lageret
    file_damaged: Fil skadet i lageret
    file_whole_again: Fil i lageret hel igjen
    file_unclaimed: Fil uten dokument oppdaget
    file_erased: Fil uten dokument slettet
    files_removed: Filer slettet før de ble sendt
    draft_expired: Glemt utkast fjernet
    draft_expiring: Varslet om glemt utkast
    event_replayed: Stanset hendelse kjørt på nytt
    exemption_granted: Unntak fra nedetid gitt
    exemption_revoked: Unntak fra nedetid avsluttet
    factor_changed: Innloggingsmåte endret
    firm_approved: Foretak godkjent
    firm_changed_on_case: Saken fikk nytt foretak
    firm_changed: Foretak endret
    firm_confirmed: Foretaket bekreftet opplysningene
    firm_link_issued: Lenke sendt til foretaket
    firm_merged: Foretak slått sammen
    firm_name_asked: Foretak ba om nytt navn
    firm_name_decided: Nytt navn på foretak vurdert
    firm_professions_asked: Foretak ba om nye fagområder
    firm_professions_decided: Nye fagområder for foretak vurdert
    firm_registered: Foretak registrert
    firm_rejected: Foretak avslått
    firm_replaced: Foretak byttet på saken
    firm_suspended: Foretak sperret
    freeze_changed: Nedetid endret
    freeze_comes_up: Minnet om nedetid
    inactivity_warned: Varslet om ubrukt konto
    person_deactivated: Sperret ubrukt konto
    successor_chosen: Valgt til å ta over etter en kollega
    firm_address_replaced: Foretakets e-postadresse byttet
    incident_water_changed: Vannet stengt eller satt på ved hendelse
    firm_handled_incident: Hendelse utbedret av foretak
    application_owed: Foretak bedt om melding etter hastearbeid
    documentation_owed: Foretak bedt om å ta vare på dokumentasjon etter hastearbeid
    incident_acknowledged: Akutt hendelse kvittert
    incident_changed: Akutt hendelse fulgt opp
    incident_photo_removed: Bilde av akutt hendelse fjernet
    incident_reported: Akutt hendelse meldt
    incident_reopened: Lukket akutt hendelse åpnet igjen
    incident_resolved: Akutt hendelse lukket
    information_requested: Mangelbrev sendt
    invitation_accepted: Invitasjon godtatt
    invitation_sent: Invitasjon sendt
    invitation_withdrawn: Invitasjon trukket
    letter_issued: Brev journalført
    letter_prepared: Mangelbrev påbegynt
    link_issued: Lenke sendt
    login_refused_unknown: Innlogging avvist, ukjent adresse
    login_refused: Innlogging avvist
    message_sent: Beskjed sendt
    messages_waiting: Varslet om uleste beskjeder
    mobile_enrolled: Mobilnummer registrert
    new_application_needed: Ny søknad kreves
    news_published: Nyhet publisert
    news_withdrawn: Nyhet tatt ned
    preferences_set: Varsler valgt
    public_files_changed: Bilder og vedlegg endret
    public_file_inspected: Fil til publisering kontrollert
    public_notice_written: Driftsmelding skrevet
    public_notice_published: Driftsmelding publisert
    public_notice_discarded: Utkast til driftsmelding forkastet
    public_notice_released_alone: Driftsmelding frigitt av den som skrev den
    news_confirmed: Nyheter på e-post bekreftet
    subscription_confirmed: Innbygger meldt på varsel
    subscription_ended: Innbygger meldt av varsel
    news_ended: Nyheter på e-post avsluttet
    news_written: Nyhet skrevet
    note_written: Internt notat skrevet
    receipt_issued: Kvittering journalført
    rotation_set: Turnus endret
    rotation_removed: Turnus fjernet
    override_made: Vikar satt inn
    override_removed: Vikar fjernet
    swap_asked: Spurt om vaktbytte
    swap_answered: Svart på vaktbytte
    escalation_plan_set: Varsling av hendelser endret
    test_call: Prøve av varslingen
    on_call_changed: Vaktliste endret
    page_accepted: Vakten oppringt
    party_answered: Foretak svarte på invitasjon
    party_ended: Foretak tatt av saken
    party_invited: Foretak invitert til saken
    password_changed: Passord byttet
    person_changed: Person endret
    person_erased: Person slettet
    phone_release_asked: Tapt mobil meldt
    phone_released: Tapt mobil frigitt
    photo_accepted: Bilde av akutt hendelse kontrollert
    photo_refused: Bilde av akutt hendelse ikke tatt imot
    proposal_declined: Forslag sendt tilbake
    provider_access_ended: Tilgang fra vannverkets innlogging opphørt
    provider_vouched: Innlogget med vannverkets egen innlogging
    qualification_decided: Kompetanse vurdert
    qualification_deleted: Kompetanse slettet
    qualification_ending: Kompetanse går snart ut
    qualification_stated: Kompetanse oppgitt
    recovery_code_used: Gjenopprettingskode brukt
    rules_set: Oppsett endret
    session_ended: Økt avsluttet
    session_opened: Logget inn
    shift_note_written: Vaktnotat skrevet
    source_resolved: Akutte hendelser fra én avsender lukket
    standing_changed: Tilgang eller roller endret
    statement_given: Uttalelse gitt
    stepped_up: Bekreftet på nytt
    supplement_accepted: Ettersending godtatt
    supplement_sent: Ettersending sendt
    suspension_lifted: Sperring opphevet
    trail_exported: Sporingen lastet ned
    trail_read: Sporingen lest
    users_imported: Brukere importert
    utility_configured: Vannverket satt opp
    zone_configured: Sone satt opp
    zone_set: Sone endret
    case_opened: Åpnet saken
    list_exported: Lastet ned en liste
    deemed_grant_warned: Varsel om seksukersfristen
    meter_looked_up: Måler slått opp
    meter_corrected: Måler rettet
    appeal_settled_elsewhere: Klage fulgt opp på annen måte
    meter_job_dismissed: Målerjobb holdt utenfor fakturering
    meter_work_confirmed: Måleropplysninger kontrollert
    meter_fact_withdrawn: Opplysning om måler slettet
    meter_work_reported: Målernummer eller stand meldt
    meter_swaps_exported: Målerbytter hentet ut
    meters_imported: Målere importert
    owner_answered: Svar fra eieren
    owner_link_issued: Lenke sendt til eieren
    repair_letter_ordered: Forhåndsvarsel eller pålegg gitt
