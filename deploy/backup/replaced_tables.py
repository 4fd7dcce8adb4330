"""The rows that each service's `restores` folder reads: for each table, an SQL condition.

A condition may use only columns that the last release has. `since` is shortly before the backup,
and `known` has the ids of the backup's audit entries since then.
"""

# ruff: noqa: S608 - the conditions are built from constants

from __future__ import annotations

_ALL = "true"
_NEW_ENTRY = "at > %(since)s AND id <> ALL(%(known)s)"


def _since(*columns: str) -> str:
    return " OR ".join(f"{column} > %(since)s" for column in columns)


def _audited(kind: str, condition: str = _ALL) -> str:
    """Select the ids of the objects of a kind that have an audit entry since the backup."""
    return (
        "(SELECT split_part(chain, ':', 2) FROM audit "
        f"WHERE {_NEW_ENTRY} AND starts_with(chain, '{kind}:') AND {condition})"
    )


_LOGINS = "'code_issued', 'session_opened', 'session_ended', 'stepped_up', 'login_refused'"
_OF_CHANGED_PERSON = f"person_id IN {_audited('person', f'tag NOT IN ({_LOGINS})')}"
_CHANGED_CASES = f'(SELECT id FROM "case" WHERE {_since("updated_at")} UNION {_audited("case")})'
_OF_CHANGED_CASE = f"case_id IN {_CHANGED_CASES}"
_SHIELDED = "(SELECT document_id FROM shielding WHERE shielded_at > %(since)s)"
_CHANGED_DOCUMENT = (
    f"{_since('created_at', 'sent_at', 'amended_at', 'removed_at')} OR id IN {_SHIELDED}"
)
_CHANGED_NOTICE = f"published_at IS NOT NULL AND ({_since('published_at', 'followed_at')})"
_OF_CHANGED_INCIDENT = (
    f"reference IN (SELECT reference FROM incident_entry WHERE {_since('at')} "
    f"UNION {_audited('incident')})"
)
_CHANGED_OUTAGES = (
    f"(SELECT outage_id FROM public_notice WHERE {_CHANGED_NOTICE} "
    f"UNION SELECT unnest(outage_ids) FROM incident WHERE {_OF_CHANGED_INCIDENT})"
)
_HIDING = "tag = 'imported_texts_chosen'"
_AUDIT = {"audit": _NEW_ENTRY}

RESTORES = dict.fromkeys(("restore", "restore_task", "restore_finding"), _ALL)
COUNTERS: dict[str, dict[str, str]] = {
    "identity": {},
    "cases": dict.fromkeys(("case_number", "order_setup", "meter_export", "feed"), _ALL),
    "documents": {"journal_counter": _ALL},
    "notify": {},
}
"""These are saved also from a database that does not continue from the backup."""
CHANGES: dict[str, dict[str, str]] = {
    "identity": {
        **_AUDIT,
        **dict.fromkeys(("person", "membership", "staff", "calendar_address"), _OF_CHANGED_PERSON),
        **dict.fromkeys(("totp", "passkey", "recovery_code"), _OF_CHANGED_PERSON),
        **dict.fromkeys(("ansattporten_link", "provider_account"), _OF_CHANGED_PERSON),
        "login_session": "ended_at IS NULL AND idle_until > %(since)s",
        **dict.fromkeys(("password_reset", "address_change"), _ALL),
        "firm_at_utility": f"firm_id IN {_audited('firm')}",
        "qualification": _since("decided_at"),
        "invitation": _since("sent_at", "withdrawn_at", "accepted_at"),
        "api_key": _since("created_at", "ended_at"),
        "utility": f"utility IN {_audited('utility')}",
    },
    "cases": {
        **_AUDIT,
        "case": f"id IN {_CHANGED_CASES}",
        **dict.fromkeys(("case_history", "case_message", "fee_line"), _since("at")),
        **dict.fromkeys(("case_party", "case_document"), _OF_CHANGED_CASE),
        **dict.fromkeys(("owner_link", "work_order"), _OF_CHANGED_CASE),
        "meter_swap": (
            f'{_OF_CHANGED_CASE} OR case_id NOT IN (SELECT id FROM "case") '
            "OR (utility, export) IN "
            "(SELECT utility, number FROM meter_export WHERE at > %(since)s)"
        ),
        "disposed_case": _since("at"),
        "freeze_exemption": _since("revoked_at"),
        "staged_case": f"utility IN (SELECT utility FROM audit WHERE {_NEW_ENTRY} AND {_HIDING})",
    },
    "documents": {
        **_AUDIT,
        "document": _CHANGED_DOCUMENT,
        "case_access": f"case_id IN (SELECT case_id FROM document WHERE {_CHANGED_DOCUMENT})",
        "shielding": "shielded_at > %(since)s AND lifted_at IS NULL",
        **dict.fromkeys(("record_sheet", "letter_job"), f"document_id IN {_SHIELDED}"),
        "entry_correction": _since("at"),
        "archive_entry": _since("queued_at", "filed_at"),
        "disposal": _since("disposed_at"),
        "access_request": "received_on > %(since)s - interval '1 year'",
        **dict.fromkeys(("retention_rule", "public_journal"), _ALL),
    },
    "notify": {
        **_AUDIT,
        "public_notice": _CHANGED_NOTICE,
        **dict.fromkeys(("incident", "incident_entry"), _OF_CHANGED_INCIDENT),
        "shut_off": f"order_id IN {_CHANGED_OUTAGES}",
        "outage_fact": f"outage_id IN {_CHANGED_OUTAGES}",
        "delivery": _since("updated_at"),
        "news": _since("updated_at"),
        "news_reader": _since("ended_at"),
        **dict.fromkeys(("webhook", "address_subscription"), _ALL),
    },
}
