audit:
  fact:
    acceptance_undone: Meldingen er ikke lenger godtatt
    accepted: Godtatt
    active: Aktiv konto
    added_files: Nye filer
    added_items: Nye punkter
    address: Adresse
    advice: Råd
    after: Etter
    again: Gjentatt
    also: Gjelder også
    anew: Må kontrolleres på nytt
    appeal_anew: Ny klagefrist
    appeal_body: Klageinstans
    appeal_until: Klagefrist
    appeal_weeks: Klagefrist i uker
    approved: Godkjent
    area: Område
    asked_at: Bedt om
    assigned_by: Fordelt av
    at: Tidspunkt
    at_once: Foretaket varslet straks
    basis: Hjemmel
    before: Før
    begins_on: Starter
    blocks: Stenger for
    body: Tekst
    by: Av
    by_contact: Utløst av kontaktpersonen
    called_off: Avlyst automatisk
    case: Sak
    cases: Saker
    caseworker: Saksbehandler
    centre: Midtpunkt i kartet
    change: Endring
    changed: Endret
    channel: Kanal
    checked: Kontroll av identitet
    closed: Stengt
    closed_at: Avsluttet
    closes_after: Avsluttes etter
    code: Kode
    complete: Fullstendig
    completed_on: Ferdig
    conditions: Vilkår
    contact: Kontaktperson
    contractor_url: Adresse for foretak
    coordinate_system: Koordinatsystem
    corrected_at: Rettet
    corrected_by: Rettet av
    correction: Rettelse
    count: Antall
    appellant: Klager
    report_undone: Melding om arbeid angret
    meter: Måler
    created_by: Opprettet av
    crew: Lag
    crews: Lag
    day: Dag
    days: Dager
    may_decide_alone: Kan vedta alene
    decide_alone: Vedtak alene
    earlier_decided_at: Tidligere vedtak
    respond_by: Frist for uttalelse
    decided_at: Vedtatt
    decided_by: Vedtatt av
    declined_by: Sendt tilbake av
    delay_days: Dager før publisering
    description: Beskrivelse
    device: Enhet
    direction: Retning
    dropped: Fjernet
    due_at: Frist
    duties: Oppgaver som gjenstår
    duties_open: Åpne oppgaver
    duty_phone: Vakttelefon
    email: E-post
    emails: E-postadresser
    ends_at: Slutter
    ends_on: Siste dag
    erase_days: Dager til sletting
    expected_by: Svar ventes
    expires_at: Går ut
    expires_on: Gjelder til
    fee_credited: Gebyret er kreditert
    fields: Felt
    file: Fil
    filename: Filnavn
    finding: Virus
    firm: Foretak
    firm_name: Foretak
    firms: Tilganger i foretak
    following: Ny sak
    following_title: Sakstype for ny sak
    for_whom: Ansvarlig
    former: Tidligere
    water_off: Vannet er stengt
    former_pays_orders: Tidligere foretak betaler
    open_orders: Åpne bestillinger
    former_contact: Tidligere kontaktperson
    given_at: Gitt
    given_by: Fordelt av
    given_to: Fordelt til
    hand_over: Vaktskifte
    hours: Åpningstid
    how: Hvordan
    incident: Hendelse
    into: Slått sammen med
    into_name: Slått sammen med
    into_orgnr: Nytt organisasjonsnummer
    inviter: Invitert av
    invoice: Faktura
    issued_at: Brevet ble sendt
    issuer: Innloggingstjeneste
    item: Punkt
    items: Punkter
    journal_number: Dokumentnummer
    journal_type: Dokumenttype
    kind: Slag
    kind_title: Arbeid
    kommunenr: Kommunenummer
    label: Gjelder
    language: Språk
    languages: Språk
    lapsed_at: Falt bort
    lapses_at: Faller bort
    late: Etter fristen
    by_name: Av
    by_other_party: Fra en annen part
    cancelled: Annullert
    is_appeal: Er en klage
    letterhead: Brevhode
    registered: Registrert av ansatte
    sent_on: Sendt
    written_at: Skrevet
    lead: Ingress
    left: Igjen
    letter: Brev
    line: Vaktlinje
    media_type: Filformat
    mentioned: Nevnt
    method: Metode
    missing: Mangler
    modules_off: Moduler som er av
    municipalities: Kommuner
    municipality: Kommune
    must_notify: Foretaket må varsle beboerne
    name: Navn
    next_due_at: Neste frist
    not_offered: Tilbys ikke
    note: Merknad
    nothing_to_turn_on: Vannet var ikke stengt
    now: Etter
    number: Nummer
    on_acceptance: Avsluttet da meldingen ble tatt til etterretning
    on_site: På stedet
    opens_at: Åpner
    operator_url: Adresse for ansatte
    order: Bestilling
    orgnr: Organisasjonsnummer
    outcome: Utfall
    owner_confirms: Sakstyper eieren bekrefter
    part: Del
    parties: Andre foretak
    parts: Deler
    party: Part
    phone: Telefon
    place: Sted
    portal: Portal
    post: Postmottak
    posts: Roller hos vannverk
    prepared_at: Forberedt
    prepared_by: Forberedt av
    previous_firms: Tidligere foretak
    professions: Fag
    properties: Eiendommer
    proposed_by: Foreslått av
    proved_twice: To trinn hos innloggingstjenesten
    public_since: Offentlig fra
    published_at: Publisert
    purpose: Formål
    reason: Grunn
    received_at: Mottatt
    reference: Referanse
    remembered_until: Husket til
    removed: Fjernet
    rest_days: Dager til stenging
    rests_at: Stenges
    right: Tilgang
    role: Rolle
    roles: Roller
    scope: Skjermet for
    scopes: Rettigheter
    seen_at: Sett
    sent_to_firm: Sendt til foretaket
    service: Del av portalen
    severity: Alvor
    short_name: Kortnavn
    side: Fra
    since: Fra
    size: Størrelse i byte
    slug: Side
    stand_in: Stedfortreder
    stands_in_for: Stedfortreder for
    starts_at: Starter
    starts_on: Første dag
    state: Tilstand
    status: Status
    step: Steg
    stream: Endringer eller lesing
    tag: Handling
    taken: Tatt imot
    taken_by: Tatt av
    taken_from: Tatt fra
    text_shortened: Teksten er forkortet
    theme: Farge
    title: Tittel
    to: Til
    told_wrong_time: Feil tid var oppgitt
    training: Øving
    transfer: Overføring av saker
    turn_on: Påsetting
    is_on: Vannet er på
    turn_on_missing: Påsetting er ikke bestilt
    type_title: Sakstype
    unchanged_since: Uendret siden
    unsent: Ikke sendt inn
    until: Til
    urgent: Haster
    utility: Vannverk
    valid_from: Gjelder fra
    waiting: Forslag som venter
    waiting_on: Venter på
    wanted: Ønsket
    warn_days: Dager til varsel
    wasted: Bomtur
    water_off_after: Vannet er fortsatt stengt etter
    what: Hva
    when: Når
    why: Årsak
    with_others: Sammen med flere saker
    with_shut_off: Sammen med avstengingen
    years: År
    zone: Sone
    zone_email: Sonens e-post
