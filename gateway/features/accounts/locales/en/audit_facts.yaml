audit:
  fact:
    acceptance_undone: Acceptance undone
    accepted: Accepted
    active: Active account
    added_files: Added files
    added_items: Added items
    address: Address
    advice: Advice
    after: After
    again: Repeated
    also: Also covers
    anew: Needs another review
    appeal_anew: New appeal period
    appeal_body: Appeal body
    appeal_until: Appeal deadline
    appeal_weeks: Appeal period in weeks
    approved: Approved
    area: Area
    asked_at: Requested
    assigned_by: Assigned by
    at: Time
    at_once: Firm notified at once
    basis: Legal basis
    before: Before
    begins_on: Starts
    blocks: Blocks
    body: Text
    by: By
    by_contact: Caused by the contact person
    called_off: Cancelled automatically
    case: Case
    cases: Cases
    caseworker: Caseworker
    centre: Map centre
    change: Change
    changed: Changed
    channel: Channel
    checked: Identity check
    closed: Closed
    closed_at: Closed on
    closes_after: Closes after
    code: Code
    complete: Complete
    completed_on: Completed
    conditions: Conditions
    contact: Contact
    contractor_url: Contractor portal address
    coordinate_system: Coordinate system
    corrected_at: Corrected
    corrected_by: Corrected by
    correction: Correction
    count: Count
    appellant: Appellant
    report_undone: Report of work undone
    meter: Meter
    created_by: Created by
    crew: Crew
    crews: Crews
    day: Day
    days: Days
    may_decide_alone: May decide alone
    decide_alone: Deciding alone
    earlier_decided_at: Earlier decision
    respond_by: Deadline for comments
    decided_at: Decided
    decided_by: Decided by
    declined_by: Returned by
    delay_days: Days before publication
    description: Description
    device: Device
    direction: Direction
    dropped: Removed
    due_at: Due
    duties: Remaining tasks
    duties_open: Open tasks
    duty_phone: Duty phone
    email: Email
    emails: Email addresses
    ends_at: Ends
    ends_on: Last day
    erase_days: Days until erasure
    expected_by: Answer expected
    expires_at: Expires
    expires_on: Valid until
    fee_credited: Fee credited
    fields: Fields
    file: File
    filename: File name
    finding: Virus
    firm: Firm
    firm_name: Firm
    firms: Firm memberships
    following: Follow-up case
    following_title: Type of the follow-up case
    for_whom: Responsible
    former: Previously
    water_off: The water is off
    former_pays_orders: The previous firm pays
    open_orders: Open orders
    former_contact: Previous contact
    given_at: Given
    given_by: Assigned by
    given_to: Assigned to
    hand_over: Handover
    hours: Opening hours
    how: How
    incident: Incident
    into: Merged into
    into_name: Merged into
    into_orgnr: New organisation number
    inviter: Invited by
    invoice: Invoice
    issued_at: Letter sent
    issuer: Identity provider
    item: Item
    items: Items
    journal_number: Document number
    journal_type: Document type
    kind: Kind
    kind_title: Work
    kommunenr: Municipality number
    label: Concerns
    language: Language
    languages: Languages
    lapsed_at: Lapsed
    lapses_at: Lapses
    late: After the deadline
    by_name: By
    by_other_party: From another party
    cancelled: Cancelled
    is_appeal: Is an appeal
    letterhead: Letterhead
    registered: Registered by staff
    sent_on: Sent
    written_at: Written
    lead: Summary
    left: Remaining
    letter: Letter
    line: On-call line
    media_type: File format
    mentioned: Mentioned
    method: Method
    missing: Missing
    modules_off: Modules switched off
    municipalities: Municipalities
    municipality: Municipality
    must_notify: The firm must notify residents
    name: Name
    next_due_at: Next due date
    not_offered: Not offered
    note: Note
    nothing_to_turn_on: The water was not off
    now: After
    number: Number
    on_acceptance: Closed on acceptance
    on_site: On site
    opens_at: Opens
    operator_url: Operator portal address
    order: Order
    orgnr: Organisation number
    outcome: Outcome
    owner_confirms: Case types that the owner confirms
    part: Part
    parties: Other firms
    parts: Parts
    party: Party
    phone: Phone
    place: Place
    portal: Portal
    post: General email
    posts: Staff positions
    prepared_at: Prepared
    prepared_by: Prepared by
    previous_firms: Previous firms
    professions: Trades
    properties: Properties
    proposed_by: Proposed by
    proved_twice: Two factors at the identity provider
    public_since: Public since
    published_at: Published
    purpose: Purpose
    reason: Reason
    received_at: Received
    reference: Reference
    remembered_until: Remembered until
    removed: Removed
    rest_days: Days until deactivation
    rests_at: To be deactivated
    right: Access
    role: Role
    roles: Roles
    scope: Hidden from
    scopes: Scopes
    seen_at: Seen
    sent_to_firm: Sent to the firm
    service: Part of the portal
    severity: Severity
    short_name: Short name
    side: From
    since: From
    size: Size in bytes
    slug: Page
    stand_in: Deputy
    stands_in_for: Deputy for
    starts_at: Starts
    starts_on: First day
    state: State
    status: Status
    step: Step
    stream: Changes or reads
    tag: Action
    taken: Accepted
    taken_by: Taken by
    taken_from: Taken from
    text_shortened: Text shortened
    theme: Colour
    title: Title
    to: To
    told_wrong_time: A wrong time was given
    training: Practice
    transfer: Case transfers
    turn_on: Turn-on
    is_on: The water is on
    turn_on_missing: No turn-on is ordered
    type_title: Case type
    unchanged_since: Unchanged since
    unsent: Not submitted
    until: Until
    urgent: Urgent
    utility: Utility
    valid_from: Valid from
    waiting: Proposals waiting
    waiting_on: Waiting for
    wanted: Requested
    warn_days: Days until warning
    wasted: Wasted trip
    water_off_after: Water still off after
    what: What
    when: When
    why: Cause
    with_others: With other cases
    with_shut_off: Together with the shut-off
    years: Years
    zone: Zone
    zone_email: Zone email
