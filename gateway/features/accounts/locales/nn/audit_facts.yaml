audit:
  fact:
    acceptance_undone: Meldinga er ikkje lenger godteken
    accepted: Godteke
    active: Aktiv konto
    added_files: Nye filer
    added_items: Nye punkt
    address: Adresse
    advice: Råd
    after: Etter
    again: Gjenteke
    also: Gjeld også
    anew: Må kontrollerast på nytt
    appeal_anew: Ny klagefrist
    appeal_body: Klageinstans
    appeal_until: Klagefrist
    appeal_weeks: Klagefrist i veker
    approved: Godkjend
    area: Område
    asked_at: Bede om
    assigned_by: Fordelt av
    at: Tidspunkt
    at_once: Føretaket varsla straks
    basis: Heimel
    before: Før
    begins_on: Startar
    blocks: Stengjer for
    body: Tekst
    by: Av
    by_contact: Utløyst av kontaktpersonen
    called_off: Avlyst automatisk
    case: Sak
    cases: Saker
    caseworker: Saksbehandlar
    centre: Midtpunkt i kartet
    change: Endring
    changed: Endra
    channel: Kanal
    checked: Kontroll av identitet
    closed: Stengt
    closed_at: Avslutta
    closes_after: Blir avslutta etter
    code: Kode
    complete: Fullstendig
    completed_on: Ferdig
    conditions: Vilkår
    contact: Kontaktperson
    contractor_url: Adresse for føretak
    coordinate_system: Koordinatsystem
    corrected_at: Retta
    corrected_by: Retta av
    correction: Retting
    count: Tal
    appellant: Klagar
    report_undone: Melding om arbeid angra
    meter: Målar
    created_by: Oppretta av
    crew: Lag
    crews: Lag
    day: Dag
    days: Dagar
    may_decide_alone: Kan vedta åleine
    decide_alone: Vedtak åleine
    earlier_decided_at: Tidlegare vedtak
    respond_by: Frist for fråsegn
    decided_at: Vedteke
    decided_by: Vedteke av
    declined_by: Sendt tilbake av
    delay_days: Dagar før publisering
    description: Skildring
    device: Eining
    direction: Retning
    dropped: Fjerna
    due_at: Frist
    duties: Oppgåver som står att
    duties_open: Opne oppgåver
    duty_phone: Vakttelefon
    email: E-post
    emails: E-postadresser
    ends_at: Sluttar
    ends_on: Siste dag
    erase_days: Dagar til sletting
    expected_by: Svar er venta
    expires_at: Går ut
    expires_on: Gjeld til
    fee_credited: Gebyret er kreditert
    fields: Felt
    file: Fil
    filename: Filnamn
    finding: Virus
    firm: Føretak
    firm_name: Føretak
    firms: Tilgangar i føretak
    following: Ny sak
    following_title: Sakstype for ny sak
    for_whom: Ansvarleg
    former: Tidlegare
    water_off: Vatnet er stengt
    former_pays_orders: Tidlegare føretak betaler
    open_orders: Opne bestillingar
    former_contact: Tidlegare kontaktperson
    given_at: Gjeve
    given_by: Fordelt av
    given_to: Fordelt til
    hand_over: Vaktskifte
    hours: Opningstid
    how: Korleis
    incident: Hending
    into: Slått saman med
    into_name: Slått saman med
    into_orgnr: Nytt organisasjonsnummer
    inviter: Invitert av
    invoice: Faktura
    issued_at: Brevet vart sendt
    issuer: Innloggingsteneste
    item: Punkt
    items: Punkt
    journal_number: Dokumentnummer
    journal_type: Dokumenttype
    kind: Slag
    kind_title: Arbeid
    kommunenr: Kommunenummer
    label: Gjeld
    language: Språk
    languages: Språk
    lapsed_at: Fall bort
    lapses_at: Fell bort
    late: Etter fristen
    by_name: Av
    by_other_party: Frå ein annan part
    cancelled: Annullert
    is_appeal: Er ei klage
    letterhead: Brevhovud
    registered: Registrert av tilsette
    sent_on: Sendt
    written_at: Skrive
    lead: Ingress
    left: Att
    letter: Brev
    line: Vaktline
    media_type: Filformat
    mentioned: Nemnd
    method: Metode
    missing: Manglar
    modules_off: Modular som er av
    municipalities: Kommunar
    municipality: Kommune
    must_notify: Føretaket må varsle bebuarane
    name: Namn
    next_due_at: Neste frist
    not_offered: Blir ikkje tilbode
    note: Merknad
    nothing_to_turn_on: Vatnet var ikkje stengt
    now: Etter
    number: Nummer
    on_acceptance: Avslutta då meldinga vart teken til etterretning
    on_site: På staden
    opens_at: Opnar
    operator_url: Adresse for tilsette
    order: Bestilling
    orgnr: Organisasjonsnummer
    outcome: Utfall
    owner_confirms: Sakstypar eigaren stadfestar
    part: Del
    parties: Andre føretak
    parts: Delar
    party: Part
    phone: Telefon
    place: Stad
    portal: Portal
    post: Postmottak
    posts: Roller hos vassverk
    prepared_at: Førebudd
    prepared_by: Førebudd av
    previous_firms: Tidlegare føretak
    professions: Fag
    properties: Eigedomar
    proposed_by: Føreslått av
    proved_twice: To trinn hos innloggingstenesta
    public_since: Offentleg frå
    published_at: Publisert
    purpose: Føremål
    reason: Grunn
    received_at: Motteke
    reference: Referanse
    remembered_until: Hugsa til
    removed: Fjerna
    rest_days: Dagar til stenging
    rests_at: Blir stengd
    right: Tilgang
    role: Rolle
    roles: Roller
    scope: Skjerma for
    scopes: Rettar
    seen_at: Sett
    sent_to_firm: Sendt til føretaket
    service: Del av portalen
    severity: Alvor
    short_name: Kortnamn
    side: Frå
    since: Frå
    size: Storleik i byte
    slug: Side
    stand_in: Vikar
    stands_in_for: Vikar for
    starts_at: Startar
    starts_on: Første dag
    state: Tilstand
    status: Status
    step: Steg
    stream: Endringar eller lesing
    tag: Handling
    taken: Teke imot
    taken_by: Teken av
    taken_from: Teke frå
    text_shortened: Teksten er korta ned
    theme: Farge
    title: Tittel
    to: Til
    told_wrong_time: Feil tid var oppgjeven
    training: Øving
    transfer: Overføring av saker
    turn_on: Påsetjing
    is_on: Vatnet er på
    turn_on_missing: Påsetjing er ikkje bestilt
    type_title: Sakstype
    unchanged_since: Uendra sidan
    unsent: Ikkje sendt inn
    until: Til
    urgent: Hastar
    utility: Vassverk
    valid_from: Gjeld frå
    waiting: Forslag som ventar
    waiting_on: Ventar på
    wanted: Ønskt
    warn_days: Dagar til varsel
    wasted: Bomtur
    water_off_after: Vatnet er framleis stengt etter
    what: Kva
    when: Når
    why: Årsak
    with_others: Saman med fleire saker
    with_shut_off: Saman med avstenginga
    years: År
    zone: Sone
    zone_email: E-posten til sona
