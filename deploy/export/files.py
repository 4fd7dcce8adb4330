"""The exported files. Their names and fields are public, and listed in docs/export-files.md.

A file has every column of its table that `left_out.py` does not name.
"""

from collections.abc import Mapping
from typing import NamedTuple

OWN = "utility = %(utility)s"


def _of(column: str, parent: str, key: str = "", rows: str = OWN) -> str:
    return f'{column} IN (SELECT {key or column} FROM "{parent}" WHERE {rows})'


_IS_SUBMITTED = f"{OWN} AND number IS NOT NULL"
_SUBMITTED = _of("case_id", "case", "id", _IS_SUBMITTED)
_OF_SEMINAR = _of("seminar_id", "seminar")


class File(NamedTuple):
    """The source of one file's lines in one database."""

    name: str
    tables: str
    """The tables whose columns are exported, separated by spaces."""
    order: str
    rows: str = OWN
    """The condition that selects the utility's rows."""
    names: Mapping[str, str] = {}
    """The fields that are not named as their columns."""
    source: str = ""
    """The FROM clause, if there are several tables."""
    added: tuple[str, ...] = ()
    """SQL for further fields."""
    only: str = ""
    """The columns of a file that is an extract of a table that another file has whole."""


_AUDIT = File("audit", "audit", "chain, position", names={"id": "entry_id"})
_WORDING = "key, language, version"

_IDENTITY = (
    File("utility", "utility", "name"),
    File(
        "firms",
        "firm firm_at_utility",
        "orgnr",
        source="firm JOIN firm_at_utility USING (firm_id)",
    ),
    File("bounced_addresses", "address_bounce", "firm_id, purpose"),
    File("qualifications", "qualification", "firm_id, qualification_id"),
    File(
        "users",
        "person membership staff",
        "email, firm_id",
        f"{OWN} AND erased_at IS NULL",
        source="""person JOIN (
            SELECT person_id, utility, firm_id, roles, locked_at, locked_by_utility FROM membership
            UNION ALL SELECT person_id, utility, NULL, roles, locked_at, NULL FROM staff
        ) AS role USING (person_id)""",
    ),
    File("invitations", "invitation", "invitation_id"),
    File("api_keys", "api_key", "key_id"),
    _AUDIT,
)
_CASES = (
    File(
        "cases",
        "case",
        "number",
        _IS_SUBMITTED,
        {"id": "case_id", "form": "answers", "ball": "waiting_on", "formers": "previous_firms"},
        added=("plugin_data -> 'repair' AS repair",),
    ),
    File(
        "case_types",
        "case_type_version",
        "code, version",
        f"{OWN} OR " + _of("(code, version)", "case", "type, type_version", _IS_SUBMITTED),
        {"code": "type", "version": "type_version", "source": "definition"},
    ),
    File("case_type_drafts", "case_type_draft", "code", names={"code": "type"}),
    File("history", "case_history", "case_id, sequence", _SUBMITTED),
    File("submissions", "submission", "case_id, version", _SUBMITTED),
    File("messages", "case_message", "case_id, at", _SUBMITTED, {"id": "message_id"}),
    File(
        "message_readings",
        "message_reading",
        "message_id, at",
        _of("message_id", "case_message", "id", _SUBMITTED),
    ),
    File("parties", "case_party", "case_id, invited_at", _SUBMITTED, {"id": "party_id"}),
    File("awaited_parties", "awaited_party", "case_id, orgnr", _SUBMITTED),
    File("previous_firms", "former_party", "case_id, until", _SUBMITTED),
    File(
        "case_links",
        "shared_details",
        "case_id, source_id",
        f"{_SUBMITTED} AND " + _of("source_id", "case", "id", _IS_SUBMITTED),
    ),
    File("clock", "clock_interval", "case_id, position", _SUBMITTED),
    File("extensions", "case_extension", "case_id, position", _SUBMITTED),
    File("handling_rounds", "handling_round", "case_id, sequence", _SUBMITTED),
    File("firm_requests", "firm_request", "case_id, asked_at", _SUBMITTED, {"id": "request_id"}),
    File("deficiency_letters", "letter", "case_id, number", _SUBMITTED),
    File("deficiency_items", "letter_item", "case_id, number", _SUBMITTED, {"id": "item_id"}),
    File("deficiency_drafts", "prepared_letter", "case_id", _SUBMITTED),
    File("checklist", "delivered_item", "case_id, item", _SUBMITTED),
    File("survey_comparisons", "survey_comparison", "case_id", _SUBMITTED),
    File("obligations", "duty", "case_id, due_on, id", _SUBMITTED, {"id": "obligation_id"}),
    File("opinions", "opinion", "case_id, asked_at", _SUBMITTED, {"id": "opinion_id"}),
    File("owner_answers", "owner_answer", "case_id, position", _SUBMITTED),
    File("orders", "work_order", "number", names={"id": "order_id"}),
    File("fees", "fee_line", "at, id", names={"id": "line_id", "place": "property"}),
    File("prices", "price", "item, applies_at", names={"id": "price_id"}),
    File("meter_history", "meter_fact", "key, id", names={"id": "fact_id"}),
    File("meter_jobs", "meter_job", "case_id"),
    File("meter_billing", "meter_swap", "sequence"),
    File("meter_billing_files", "meter_export", "number"),
    File("freezes", "freeze_window", "starts_at", names={"id": "freeze_id"}),
    File("freeze_exemptions", "freeze_exemption", "granted_at", names={"id": "exemption_id"}),
    File("staged_cases", "staged_case", "line, number"),
    File("import_words", "explained_word", '"column", written'),
    File("standard_texts", "standard_text", "text_id"),
    File("case_rules", "case_rule", "id, version", names={"id": "rule_id"}),
    File("case_settings", "utility_rules", "utility"),
    File("catalogue_settings", "catalogue_setting", "utility"),
    File("order_settings", "order_setup", "utility"),
    File("case_numbers", "case_number", "year"),
    File("units", "unit", "name", names={"id": "unit_id"}),
    File("absences", "absence", "person_id"),
    File("zones", "zone", "code"),
    File("zone_areas", "zone_area", "zone"),
    File("zone_polygons", "zone_polygon", "zone, position"),
    File("map_layers", "map_layer", "code", names={"id": "layer_id"}),
    File("map_objects", "map_object", "id", _of("import_id", "map_layer"), {"id": "object_id"}),
    _AUDIT,
)
_DOCUMENTS = (
    File(
        "documents",
        "document",
        "case_id, created_at, id",
        f"""{OWN} AND state = 'accepted' AND removed_at IS NULL AND (sent_at IS NOT NULL
            OR case_id NOT IN (SELECT case_id FROM case_access WHERE number IS NULL))""",
        {"id": "document_id"},
    ),
    File(
        "journal",
        "document",
        "case_id, journal_number",
        f"{OWN} AND state = 'accepted' AND journal_number IS NOT NULL AND redacts IS NULL",
        {"id": "document_id"},
        only="""id case_id journal_number journal_year journal_sequence journal_type dated_on
            sent_at correspondent title""",
    ),
    File("journal_corrections", "entry_correction", "at, id", names={"id": "correction_id"}),
    File("journal_numbers", "journal_counter", "year"),
    File("shieldings", "shielding", "shielded_at, id", names={"id": "shielding_id"}),
    File("access_requests", "access_request", "year, number", names={"id": "request_id"}),
    File("requested_documents", "requested_document", "request_id, document_id"),
    File("archive_cases", "archive_case", "case_id"),
    File("archive_entries", "archive_entry", "case_id, document_id"),
    File("archive_settings", "archive_settings", "utility"),
    File("public_journal_settings", "public_journal", "utility"),
    File("retention_rules", "retention_rule", "proposed_at", names={"id": "rule_id"}),
    File("disposals", "disposal", "number"),
    File("letter_wording", "wording", _WORDING),
    _AUDIT,
)
_NOTIFY = (
    File("incidents", "incident", "reported_at, reference"),
    File(
        "incident_log",
        "incident_entry",
        "reference, at",
        _of("reference", "incident"),
        {"id": "entry_id"},
    ),
    File(
        "outages", "shut_off", "outage_id", names={"order_id": "outage_id", "of_order": "order_id"}
    ),
    File(
        "outage_facts",
        "outage_fact",
        "outage_id, at",
        _of("outage_id", "shut_off", "order_id"),
        {"id": "fact_id"},
    ),
    File("public_notices", "public_notice", "created_at, notice_id"),
    File("address_subscriptions", "address_subscription", "asked_at"),
    File("sms_blocks", "sms_block", "phone", _of("phone", "address_subscription", "mobile")),
    File("on_call_phones", "on_call", "utility"),
    File("rotations", "duty_rotation", "line, begins_on", names={"id": "rotation_id"}),
    File("duty_overrides", "duty_override", "id", names={"id": "override_id"}),
    File("duty_swaps", "duty_swap", "id", names={"id": "swap_id"}),
    File("shift_notes", "shift_note", "at", names={"id": "note_id"}),
    File("escalation_plans", "escalation_plan", "severity"),
    File("message_log", "delivery", "id", names={"id": "delivery_id", "subject": "incident"}),
    File(
        "message_attempts", "attempt", "delivery_id, number", _of("delivery_id", "delivery", "id")
    ),
    File("message_wording", "wording", _WORDING),
    File("problem_reports", "issue", "reported_at"),
    File("news", "news", "created_at"),
    File("news_subscriptions", "news_reader", "email"),
    File("seminars", "seminar", "day"),
    File("seminar_slots", "seminar_slot", "seminar_id, number", _OF_SEMINAR),
    File("seminar_sign_ups", "seminar_sign_up", "seminar_id, sign_up_id", _OF_SEMINAR),
    File("seminar_remarks", "seminar_remark", "seminar_id, remark_id", _OF_SEMINAR),
    File("seminar_opt_outs", "seminar_opt_out", "firm_id"),
    File("manual_chapters", "manual_chapter", "slug, version"),
    File("public_files", "public_file", "document_id"),
    File("contact_points", "public_contact", "purpose"),
    File("webhooks", "webhook", "webhook_id"),
    _AUDIT,
)

FILES = {"identity": _IDENTITY, "cases": _CASES, "documents": _DOCUMENTS, "notify": _NOTIFY}
"""The files of each database. Files with the same name are written as one."""
