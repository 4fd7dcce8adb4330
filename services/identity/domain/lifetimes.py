"""How long sessions, attempts, proofs and registrations live (ASVS 7.3, 7.5; links ASVS 6.4)."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime, timedelta

from services.identity.contract.types.enums import Portal, StaffRole

ATTEMPT = timedelta(minutes=15)
"""From the right password to the second factor; the enrolment link lives as long."""
REGISTRATION = timedelta(hours=24)
"""From asking to having proven both; then the request is erased."""
SEEN_EVERY = timedelta(minutes=1)
"""A session's idle limit is moved at most so often."""
TOTP_SETUP = timedelta(minutes=15)
"""While an app is being set up its key stays the same."""
PASSKEY_CHALLENGE = timedelta(minutes=5)
PASSWORD_RESET = timedelta(minutes=30)
MOBILE_CHANGE = timedelta(minutes=15)
KNOWN_DEVICE = timedelta(days=400)
"""As long as browsers keep a cookie; a device unseen for longer is new again."""
FRESH = timedelta(minutes=10)
"""A sensitive action asks for the factor again when it was given longer ago (ASVS 7.5)."""
HOLD = timedelta(hours=24)
"""After a new mobile: time for the owner to read the notice before more is changed."""


@dataclass(frozen=True)
class SessionLimits:
    """When a session ends by itself."""

    idle: timedelta
    total: timedelta


SESSION: dict[Portal, SessionLimits] = {
    "contractor": SessionLimits(idle=timedelta(minutes=30), total=timedelta(hours=12)),
    "operator": SessionLimits(idle=timedelta(minutes=15), total=timedelta(hours=8)),
}
WATCH = SessionLimits(idle=timedelta(hours=13), total=timedelta(hours=13))
"""A watch of twelve hours, and the hand-over (decision 25)."""
NEVER_LEFT_OPEN: frozenset[StaffRole] = frozenset({"administrator", "approver", "firm_registrar"})
"""Who may do these is logged out after a short idle time, on duty or not."""


def session_limits(portal: Portal, roles: Collection[str]) -> SessionLimits:
    """The portal's; a whole watch for the duty centre."""
    keeps_watch = "duty_officer" in roles and not NEVER_LEFT_OPEN & set(roles)
    return WATCH if portal == "operator" and keeps_watch else SESSION[portal]


def fresh_until(opened_at: datetime, stepped_up_at: datetime | None) -> datetime:
    """The login counts, and each step-up after it."""
    return (stepped_up_at or opened_at) + FRESH
