"""Conversion of audit log entries to the security events shown to an account's owner."""

from __future__ import annotations

from typing import Any

from services.chassis.db.tables import Audit
from services.chassis.messages import Event
from services.identity.contract.events.factors import (
    DeviceSeen,
    FactorChanged,
    PasswordChanged,
    RecoveryCodeUsed,
)
from services.identity.contract.events.secrets import LinkIssued, MobileEnrolled
from services.identity.contract.events.sessions import (
    LoginRefused,
    SessionEnded,
    SessionOpened,
    SteppedUp,
)
from services.identity.contract.types.security import SecurityEvent

_TAGS: dict[type[Event], str] = {
    SessionOpened: "logged_in",
    LoginRefused: "login_refused",
    SteppedUp: "stepped_up",
    DeviceSeen: "device_seen",
    MobileEnrolled: "mobile_changed",
    RecoveryCodeUsed: "recovery_code_used",
}
"""Audit log event types that always map to the same type of security event."""
_BY_FACT: dict[type[Event], tuple[str, dict[str, str]]] = {
    SessionEnded: (
        "why",
        {
            "logged_out": "logged_out",
            "ended_elsewhere": "session_ended",
            "credentials_changed": "session_ended",
            "locked": "session_ended",
        },
    ),
    PasswordChanged: ("how", {"changed": "password_changed", "reset": "password_reset"}),
    LinkIssued: ("purpose", {"password_reset": "reset_link_sent"}),
    FactorChanged: (
        "change",
        {
            change: change
            for change in (
                "totp_added",
                "totp_removed",
                "passkey_added",
                "passkey_removed",
                "ansattporten_linked",
                "ansattporten_unlinked",
                "recovery_codes_made",
            )
        },
    ),
}
"""Audit log event types whose type of security event depends on the value of one field.

Unlisted values, such as an idle logout, are not shown.
"""
_TAG_BY_TYPE = {event.type_name(): tag for event, tag in _TAGS.items()}
_RULE_BY_TYPE = {event.type_name(): rule for event, rule in _BY_FACT.items()}
AUDITED = frozenset({*_TAG_BY_TYPE, *_RULE_BY_TYPE})
"""The audit log tags that can yield a security event."""


def security_event(entry: Audit) -> SecurityEvent | None:
    """Convert an audit log entry to a security event, or return None if it is not shown."""
    tag = _TAG_BY_TYPE.get(entry.tag) or _tag_from_fact(entry)
    if tag is None:
        return None
    shown: dict[str, Any] = {
        name: entry.facts[name]
        for name in ("portal", "method", "device", "name")
        if entry.facts.get(name)
    }
    return SecurityEvent.model_validate({"event_id": entry.id, "at": entry.at, "tag": tag, **shown})


def _tag_from_fact(entry: Audit) -> str | None:
    fact, tags = _RULE_BY_TYPE.get(entry.tag, ("", {}))
    return tags.get(str(entry.facts.get(fact, "")))
