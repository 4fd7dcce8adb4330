"""Types for the security history shown to an account's owner."""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from services.chassis.messages import Message
from services.identity.contract.types.enums import Portal, Proof

SecurityTag = Literal[
    "logged_in",
    "logged_out",
    "session_ended",
    "login_refused",
    "stepped_up",
    "device_seen",
    "mobile_changed",
    "totp_added",
    "totp_removed",
    "passkey_added",
    "passkey_removed",
    "ansattporten_linked",
    "ansattporten_unlinked",
    "recovery_codes_made",
    "recovery_code_used",
    "password_changed",
    "password_reset",
    "reset_link_sent",
]


class SecurityEvent(Message):
    """An entry in an account's security history. Fields that do not apply are empty."""

    event_id: str
    at: datetime
    tag: SecurityTag
    portal: Portal | None = None
    method: Proof | None = None
    device: str = ""
    name: str = ""
    """The passkey's name, if the event concerns a passkey."""


class SecurityEvents(Message):
    """A page of security events, newest first."""

    items: list[SecurityEvent]
    next: str | None = None
