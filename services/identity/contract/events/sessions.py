"""Login and session events."""

from __future__ import annotations

from datetime import datetime
from typing import ClassVar, Literal

from services.identity.contract.events.aggregates import PersonEvent
from services.identity.contract.types.enums import Portal


class SessionOpened(PersonEvent):
    """A user completed a two-factor login."""

    audit_only: ClassVar[bool] = True
    person_id: str
    session_id: str
    portal: Portal
    method: str
    device: str = ""
    remembered_until: datetime | None = None


class SteppedUp(PersonEvent):
    """A user completed step-up authentication within a session."""

    audit_only: ClassVar[bool] = True
    person_id: str
    session_id: str
    portal: Portal
    method: str


class SessionEnded(PersonEvent):
    """A session ended; its service tokens must be rejected from now on."""

    person_id: str
    session_id: str
    portal: Portal
    why: Literal[
        "logged_out",
        "ended_elsewhere",
        "expired",
        "credentials_changed",
        "locked",
        "key_revoked",
    ]
    """Why the session ended. An API key counts as a session, which ends with `key_revoked`."""


class LoginRefused(PersonEvent):
    """A login to an existing account failed."""

    audit_only: ClassVar[bool] = True
    person_id: str
    portal: Portal
    why: Literal["password", "factor", "locked"]


class ProviderVouched(PersonEvent):
    """An SSO provider authenticated a staff member. `roles` are derived from its claims."""

    audit_only: ClassVar[bool] = True
    person_id: str
    issuer: str
    roles: list[str]
    proved_twice: bool


class ProviderAccessEnded(PersonEvent):
    """A staff member was removed at the SSO provider or no longer has a role there."""

    audit_only: ClassVar[bool] = True
    person_id: str
    issuer: str
    why: Literal["no_role", "gone"]
