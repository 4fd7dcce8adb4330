"""What an export leaves out, by reason. Every other table must have a file in `files.py`.

A name is a table, or `table.column`. The column `utility` is in no file, as an export has only one.
"""

CREDENTIAL = "A credential or secret link, its hash, or a value that can contain one"
LOGIN = "The state of a login, or of a confirmation or reset that expires"
SHARED = "Concerns the person or firm at every utility of the site"
COPY = "A copy of data that another file has"
DERIVED = "A cache or index that is computed from exported data"
INTERNAL = "A queue, lock, counter or rate limit that only this portal can use"
DRAFT = "A firm's work that it has not submitted"
PERSONAL = "A user's own view of the portal"
RESTORE = "The follow-up of a restore. The audit log has the restore and its reviews"
PRACTICE = "Practice data"

_EVERY_DATABASE = {
    INTERNAL: "alembic_version audit_head ended_session idempotency inbox outbox",
    RESTORE: "restore restore_finding restore_row restore_task",
}
_REASONS = {
    "identity": {
        CREDENTIAL: """ansattporten_link calendar_address known_device passkey provider_account
            recovery_code screen totp api_key.prefix api_key.secret_hash
            firm_at_utility.confirm_hash invitation.password invitation.token_hash
            person.password""",
        LOGIN: """address_change login_attempt login_session mobile_change one_time_code
            passkey_challenge password_reset phone_release provider_login registration
            reset_request""",
        SHARED: """firm.checked_at firm.revision person.created_at person.erased_at
            person.held_until person.mobile_changed_at person.rested_at person.revision
            person.seen_at person.warned_at""",
        COPY: "utility.on_call utility.on_call_revision",
        DERIVED: "registry_entry",
        INTERNAL: """guard import_layout send api_key.told_at api_key.warned_at
            firm_at_utility.needs_publishing person.needs_publishing""",
        PERSONAL: "person.introduced",
        PRACTICE: "practice",
    },
    "cases": {
        CREDENTIAL: "owner_link map_layer.connection",
        COPY: """case_document disposed_case known_firm known_outage known_person known_utility
            case.lapses_at""",
        DERIVED: """meter_flag place_word published_handling_time case.answers_text
            case.client_text case.due_order case.pieces case.property_text case.search
            case.search_text case.sent_order case.type_text case_type_version.fingerprint
            case_type_version.has_work map_object.extent meter_fact.street
            survey_comparison.fingerprint""",
        INTERNAL: """bringing_over case_update effect_backlog feed feed_item freeze_reminder
            journal_backfill journal_backlog mail_answer meter_listing meter_lookup
            meter_reading_check pending_change takeover_attempt untold_messages unused_map_import
            absence.told_at case.chase_at case.deemed_checked_at case.firm_news_at case.moves
            case.utility_news_at case.version freeze_window.revision freeze_window.told
            staged_case.moves survey_comparison.refresh_at""",
        DRAFT: """draft_change case.edited_at case.edited_by_id case.edited_by_name
            case.reminded_at case.unfinished""",
        PERSONAL: "case_seen queue_layout saved_view",
    },
    "documents": {
        COPY: "case_access firm_language record_sheet related_case utility",
        DERIVED: "page_picture virus_check document.openings document.persons",
        INTERNAL: """archive_reference archive_reply letter_job store_check store_fault upload
            archive_entry.due_at archive_settings.queued document.attempts document.leased_until
            document.public_revision document.shielding_revision document.source
            document.upload_id shielding.apply_at""",
    },
    "notify": {
        CREDENTIAL: """address_subscription.code_hash address_subscription.recipient_key
            address_subscription.subscription_id delivery.cause delivery.dedup_key delivery.sealed
            delivery.values news_reader.secret webhook.sealed_previous webhook.sealed_secret
            webhook.url""",
        SHARED: "preference",
        COPY: """case_party contact firm_contact firm_standing freeze_window inspected_file office
            protected_names utility""",
        INTERNAL: """account_fault alert_run early_callback gathered manual_question
            webhook_delivery address_subscription.last_sent address_subscription.wrong_codes
            delivery.capacity delivery.execute_after delivery.holder_revision delivery.slot_at
            delivery.trace delivery.traceparent delivery.while_case delivery.while_status
            incident.source incident.traceparent manual_chapter.shipped news.mailed_upto
            on_call.revision on_call.told_until shut_off.revision webhook.leased_until
            webhook.next_at webhook.slow webhook.warned_at""",
    },
}

LEFT_OUT = {
    database: {
        name: reason
        for reason, names in (*_EVERY_DATABASE.items(), *reasons.items())
        for name in names.split()
    }
    for database, reasons in _REASONS.items()
}
"""For each database, the reason for each table or column that is left out."""
