trail:
  of_case: Case audit log
  case: Case number
  service: Part of the portal
  services:
    all: The whole portal
    identity: Users and login
    cases: Cases
    documents: Documents
    notify: Messages and duty centre
  what: Action
  anything: All
  who_is_meant: Who do you mean?
  nobody: No one has that name. Enter a name or email address.
  chosen: Showing only
  clear: Show all
  erased: deleted person
  system: System
  stranger: Unknown
  missing: Some entries are missing
  missing_words: These services did not respond, so their entries are not shown. Try again shortly.
  chain_whole: Intact
  chain_broken: Broken at entry {position}
  chain_unchecked: Not verified
  check: Verify the whole chain
  entry: Entry {position} of {length}
  one_chain: Audit log chain
  one_chain_words: Each entry is linked to the previous one. Any entry that has been changed, added or removed shows up here.
  kind:
    contacts: Contact points
    case: Case
    reads: Case views
    zone: Zone
    case_type: Case type
    catalogue: Catalogue
    freeze: Freeze
    exemption: Exemption
    incident: Incident
    on_call: On-call list
    news: News article
    news_readers: News by email
    subscriptions: Alerts to residents
    preferences: Notifications
    public_files: Images and attachments
    public_notice: Public notice
    document: Document
    delivery: Message delivery
    inbox: Failed event
    webhook: Webhook
    api_key: API key
  did:
    document_published: Document added to the case
    document_put_in: Document from the utility added to the case
    document_shielded: Document restricted
    journal_kept: Internal or restricted document changed
    shielding_lifted: Restriction lifted
    contact_point_changed: Contact point changed
    zone_contact_set: Zone contact changed
    address_bounced: Email to address bounced
    webhook_created: Webhook created
    webhook_deleted: Webhook deleted
    webhook_paused: Webhook paused
    webhook_replayed: Webhook replayed
    webhook_resumed: Webhook resumed
    webhook_secret_rotated: Webhook secret replaced
    api_key_created: API key created
    api_key_expiring: API key expires soon
    api_key_revoked: API key revoked
    api_key_used: API key used
    calendar_address_dropped: Calendar link revoked
    calendar_address_made: Calendar link created
    case_assigned: Caseworker assigned
    case_created: Draft created
    case_followed: Related case submitted
    case_received: Case received
    case_routed: Case routed to a zone
    case_submitted: Case submitted
    case_type_published: Case type published
    case_type_draft_discarded: Case type draft discarded
    case_withdrawn: Case withdrawn
    catalogue_configured: Old forms configured
    code_issued: One-time code sent
    own_reference_changed: Firm's reference changed
    contact_changed: Contact changed
    contact_configured: Contact point configured
    data_exported: Personal data downloaded
    decision_proposed: Decision proposed
    decision_recorded: Decision made
    decision_opened: Decision letter opened by the firm
    decision_unopened: Decision letter unopened after a week
    decision_reminded: Second notice of a decision sent
    delivery_resent: Message resent
    device_seen: Login from a new device
    document_accepted: File checked
    document_read: File opened
    document_rejected: File rejected
    document_uploaded: File uploaded
    document_withdrawn: Virus found in accepted file
    documents_entered: Files entered in the journal
    journal_restated: Journal completed
    entry_corrected: Journal entry corrected
    public_journal_set: Public journal changed
    retention_rule_proposed: Retention rule proposed
    retention_rule_approved: Retention rule approved
    retention_rule_ended: Retention rule ended
    disposal_ordered: Case due for disposal
    case_disposed: Case disposed of
    file_missing: File missing from storage
    file_damaged: File damaged in storage
    file_whole_again: File in storage intact again
    file_unclaimed: Orphaned file found
    file_erased: Orphaned file deleted
    files_removed: Files deleted before submission
    draft_expired: Abandoned draft deleted
    draft_expiring: Reminder sent about abandoned draft
    event_replayed: Failed event retried
    exemption_granted: Freeze exemption granted
    exemption_revoked: Freeze exemption revoked
    factor_changed: Login method changed
    firm_approved: Firm approved
    firm_changed_on_case: Case transferred to another firm
    firm_changed: Firm changed
    firm_confirmed: Firm confirmed its details
    firm_link_issued: Link sent to the firm
    firm_merged: Firms merged
    firm_name_asked: Firm requested a name change
    firm_name_decided: Firm's name change reviewed
    firm_professions_asked: Firm requested new trades
    firm_professions_decided: Firm's new trades reviewed
    firm_registered: Firm registered
    firm_rejected: Firm rejected
    firm_replaced: Firm replaced on the case
    firm_suspended: Firm suspended
    freeze_changed: Freeze changed
    freeze_comes_up: Freeze reminder sent
    inactivity_warned: Inactive account warning sent
    person_deactivated: Unused account locked
    successor_chosen: Chosen to take over from a colleague
    firm_address_replaced: Firm's e-mail address replaced
    incident_water_changed: Water shut off or turned on at an incident
    firm_handled_incident: Incident repaired by a firm
    application_owed: Firm asked to submit a notice after urgent work
    documentation_owed: Firm asked to keep its documentation after urgent work
    incident_acknowledged: Incident acknowledged
    incident_changed: Incident updated
    incident_photo_removed: Incident photo removed
    incident_reported: Incident reported
    incident_reopened: Incident reopened
    incident_resolved: Incident closed
    information_requested: Deficiency letter sent
    invitation_accepted: Invitation accepted
    invitation_sent: Invitation sent
    invitation_withdrawn: Invitation withdrawn
    letter_issued: Letter issued
    letter_prepared: Deficiency letter started
    link_issued: Link sent
    login_refused_unknown: Login refused, unknown address
    login_refused: Login refused
    message_sent: Message sent
    messages_waiting: Reminder sent about unread messages
    mobile_enrolled: Mobile number registered
    new_application_needed: New application needed
    news_published: News article published
    news_withdrawn: News article unpublished
    preferences_set: Notification preferences saved
    public_files_changed: Images and attachments changed
    public_file_inspected: File checked for publication
    public_notice_written: Public notice written
    public_notice_published: Public notice published
    public_notice_discarded: Draft public notice discarded
    public_notice_released_alone: Public notice released by its author
    news_confirmed: News subscription confirmed
    subscription_confirmed: Resident subscribed to alerts
    subscription_ended: Resident unsubscribed from alerts
    news_ended: News subscription cancelled
    news_written: News article written
    note_written: Internal note written
    receipt_issued: Receipt issued
    rotation_set: Rotation changed
    rotation_removed: Rotation removed
    override_made: Shift cover added
    override_removed: Shift cover removed
    swap_asked: Shift swap requested
    swap_answered: Shift swap request answered
    escalation_plan_set: Escalation plan changed
    test_call: Test alert
    on_call_changed: On-call list changed
    page_accepted: On-call staff called
    party_answered: Firm answered an invitation
    party_ended: Firm removed from the case
    party_invited: Firm invited to the case
    password_changed: Password changed
    person_changed: Person changed
    person_erased: Person deleted
    phone_release_asked: Lost phone reported
    phone_released: Lost phone removed
    photo_accepted: Incident photo checked
    photo_refused: Incident photo rejected
    proposal_declined: Proposal returned
    provider_access_ended: Single sign-on access ended
    provider_vouched: Logged in with single sign-on
    qualification_decided: Qualification reviewed
    qualification_deleted: Qualification deleted
    qualification_ending: Qualification expires soon
    qualification_stated: Qualification added
    recovery_code_used: Recovery code used
    rules_set: Settings changed
    session_ended: Session ended
    session_opened: Logged in
    shift_note_written: Shift note written
    source_resolved: Incidents from one sender closed
    standing_changed: Access or roles changed
    statement_given: Statement issued
    stepped_up: Identity reconfirmed
    supplement_accepted: Supplement accepted
    supplement_sent: Supplement submitted
    suspension_lifted: Suspension lifted
    trail_exported: Audit log exported
    trail_read: Audit log viewed
    users_imported: Users imported
    utility_configured: Utility set up
    zone_configured: Zone configured
    zone_set: Zone changed
    case_opened: Opened the case
    list_exported: Exported a list
    deemed_grant_warned: Warning of the six-week deadline
    meter_looked_up: Meter looked up
    meter_corrected: Meter corrected
    appeal_settled_elsewhere: Appeal settled in another way
    meter_job_dismissed: Meter job left out of billing
    meter_work_confirmed: Meter details checked
    meter_fact_withdrawn: Entry about a meter deleted
    meter_work_reported: Meter number or reading reported
    meter_swaps_exported: Meter swaps exported
    meters_imported: Meters imported
    owner_answered: Answer from the owner
    owner_link_issued: Link sent to the owner
    repair_letter_ordered: Advance notice or repair order issued
