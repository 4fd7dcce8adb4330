trail:
  of_case: Trail of the case
  case_help: For example VA-2026-000123.
  case: Case number
  service: Part of the portal
  services:
    all: The whole portal
    identity: Users and login
    cases: Cases
    documents: Documents
    notify: Messages and duty
  what: What
  anything: Anything
  who_is_meant: Whom do you mean?
  nobody: Nobody has that name. Type a name or an e-mail address.
  person_help: Name or e-mail address
  chosen: Showing only
  clear: Show all
  erased: erased person
  system: The system
  stranger: Unknown
  missing: Something is missing
  missing_words: These parts did not answer. What they have written is not here. Try again in a while.
  chain_whole: Unbroken
  chain_broken: Broken at entry {position}
  chain_unchecked: Not checked
  check: Check the whole chain
  entry: Entry {position} of {length}
  one_chain: One chain
  one_chain_words: Each entry builds on the one before. If one was changed, added or removed, it shows here.
  kind:
    contacts: Contact points
    case: Case
    reads: Reading in case
    zone: Zone
    case_type: Case type
    catalogue: Catalogue
    freeze: Freeze
    exemption: Exemption
    incident: Emergency
    on_call: On-call list
    news: News
    news_readers: News by e-mail
    preferences: Notifications
    public_files: Pictures and attachments
    public_notice: Service notice
    document: Document
    delivery: Sending
    inbox: Parked event
    api_key: API key
  did:
    document_published: Document added to the case
    document_put_in: Document from the utility added to the case
    document_shielded: Document shielded
    journal_kept: Internal document changed
    shielding_lifted: Shielding lifted
    contact_point_changed: Contact point changed
    zone_contact_set: Zone's contact changed
    address_bounced: Address bounces
    api_key_created: API key made
    api_key_expiring: API key expires soon
    api_key_revoked: API key revoked
    api_key_used: API key used
    calendar_address_dropped: Calendar address ended
    calendar_address_made: Calendar address made
    case_assigned: Caseworker assigned
    case_created: Draft created
    case_followed: Case about another sent in
    case_received: Case received
    case_routed: Case routed to a zone
    case_submitted: Case submitted
    case_type_published: Case type published
    case_withdrawn: Case withdrawn
    catalogue_configured: Old forms configured
    code_issued: One-time code sent
    contact_changed: Contact changed
    contact_configured: Contact point configured
    data_exported: Own data taken out
    decision_proposed: Decision proposed
    decision_recorded: Decision made
    delivery_resent: Message sent again
    device_seen: Login from a new device
    document_accepted: File inspected
    document_read: File read
    document_rejected: File rejected
    document_uploaded: File uploaded
    document_withdrawn: Virus found in accepted file
    documents_entered: Files entered in the journal
    file_missing: File missing from the store
    file_damaged: File damaged in the store
    file_whole_again: File in the store whole again
    file_unclaimed: File of no document found
    file_erased: File of no document erased
    files_removed: Files erased before they were sent
    draft_expired: Forgotten draft removed
    draft_expiring: Told of a forgotten draft
    event_replayed: Parked event replayed
    exemption_granted: Exemption from a freeze granted
    exemption_revoked: Exemption from a freeze revoked
    factor_changed: Way of logging in changed
    firm_approved: Firm approved
    firm_changed_on_case: Case given to another firm
    firm_changed: Firm changed
    firm_confirmed: Firm confirmed its details
    firm_link_issued: Link sent to the firm
    firm_merged: Firms merged
    firm_name_asked: Firm asked for a new name
    firm_name_decided: New name of a firm decided
    firm_professions_asked: Firm asked for new professions
    firm_professions_decided: New professions of a firm decided
    firm_registered: Firm registered
    firm_rejected: Firm rejected
    firm_replaced: Firm replaced on the case
    firm_suspended: Firm suspended
    freeze_changed: Freeze changed
    freeze_comes_up: Reminded of a freeze
    inactivity_warned: Warned of an unused account
    firm_handled_incident: Incident handled by a firm
    application_owed: Firm asked for a notice after urgent work
    documentation_owed: Firm asked to keep its documentation after urgent work
    incident_acknowledged: Emergency acknowledged
    incident_changed: Emergency followed up
    incident_photo_removed: Photo of an incident removed
    incident_reported: Emergency reported
    incident_reopened: Closed emergency opened again
    incident_resolved: Emergency resolved
    information_requested: Deficiency letter sent
    invitation_accepted: Invitation accepted
    invitation_sent: Invitation sent
    invitation_withdrawn: Invitation withdrawn
    letter_issued: Letter issued
    letter_prepared: Deficiency letter begun
    link_issued: Link sent
    login_refused_unknown: Login refused, unknown address
    login_refused: Login refused
    message_sent: Message sent
    messages_waiting: Told of unread messages
    mobile_enrolled: Mobile registered
    new_application_needed: New application needed
    news_published: News published
    news_withdrawn: News taken down
    preferences_set: Notifications chosen
    public_files_changed: Pictures and attachments changed
    public_file_inspected: File to publish inspected
    public_notice_written: Service notice written
    public_notice_published: Service notice published
    public_notice_discarded: Draft of a service notice discarded
    news_confirmed: News by e-mail confirmed
    news_ended: News by e-mail ended
    news_written: News written
    note_written: Internal note written
    receipt_issued: Receipt issued
    rotation_set: Rotation changed
    rotation_removed: Rotation removed
    override_made: Stand-in entered
    override_removed: Stand-in removed
    swap_asked: Asked to swap shifts
    swap_answered: Answered about a swap of shifts
    escalation_plan_set: Alerting of incidents changed
    test_call: Test of the alarm
    on_call_changed: On-call list changed
    page_accepted: Duty centre rung
    party_answered: Firm answered an invitation
    party_ended: Firm taken off the case
    party_invited: Firm invited to the case
    password_changed: Password changed
    person_changed: Person changed
    person_erased: Person erased
    phone_release_asked: Lost phone reported
    phone_released: Lost phone released
    photo_accepted: Photo of an incident inspected
    photo_refused: Photo of an incident not accepted
    proposal_declined: Proposal declined
    provider_access_ended: Access through the utility's own login ended
    provider_vouched: Logged in through the utility's own login
    qualification_decided: Qualification decided
    qualification_ending: Qualification ends soon
    qualification_stated: Qualification stated
    recovery_code_used: Recovery code used
    rules_set: Setup changed
    session_ended: Session ended
    session_opened: Logged in
    shift_note_written: Shift note written
    source_resolved: Emergencies from one sender resolved
    standing_changed: Access or roles changed
    statement_given: Statement given
    stepped_up: Confirmed anew
    supplement_accepted: Supplement accepted
    supplement_sent: Supplement sent
    suspension_lifted: Suspension lifted
    trail_read: Trail read
    users_imported: Users imported
    utility_configured: Utility set up
    zone_configured: Zone configured
    zone_set: Zone changed
