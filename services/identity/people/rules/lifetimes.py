"""Lifetimes of sessions, login attempts, links and registrations (ASVS 6.4, 7.3 and 7.5)."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime, timedelta

from services.identity.contract.types.enums import Portal, StaffRole

ATTEMPT = timedelta(minutes=15)
"""Time allowed between the password and the second factor; also the enrolment link's lifetime."""
REGISTRATION = timedelta(hours=24)
"""Time allowed to verify a registration's mobile and email before the registration is deleted."""
IDLE_REFRESH_INTERVAL = timedelta(minutes=1)
"""Minimum interval between extensions of a session's idle timeout."""
TOTP_SETUP = timedelta(minutes=15)
"""How long an unconfirmed TOTP key is reused while the authenticator app is being set up."""
PASSKEY_CHALLENGE = timedelta(minutes=5)
PASSWORD_RESET = timedelta(minutes=30)
MOBILE_CHANGE = timedelta(minutes=15)
KNOWN_DEVICE = timedelta(days=400)
"""How long an unused browser remains a known device; the maximum lifetime of a cookie."""
REMEMBERED_DEVICE = timedelta(days=30)
"""How long a session on a remembered device lasts, unless the utility has chosen a period."""
STEP_UP_WINDOW = timedelta(minutes=10)
"""How long after a second-factor check sensitive operations need no step-up (ASVS 7.5)."""
MOBILE_CHANGE_HOLD = timedelta(hours=24)
"""How long sensitive operations are blocked after a mobile number change.

The delay gives the account's owner time to react.
"""


@dataclass(frozen=True)
class SessionLimits:
    """A session's idle timeout and absolute lifetime."""

    idle: timedelta
    total: timedelta


SESSION: dict[Portal, SessionLimits] = {
    "contractor": SessionLimits(idle=timedelta(minutes=30), total=timedelta(hours=12)),
    "operator": SessionLimits(idle=timedelta(minutes=15), total=timedelta(hours=8)),
}
DUTY_SHIFT = SessionLimits(idle=timedelta(hours=13), total=timedelta(hours=13))
"""Duty officers' sessions last a twelve-hour shift plus handover (decision 25)."""
PRIVILEGED_ROLES: frozenset[StaffRole] = frozenset({"administrator", "approver", "firm_registrar"})
"""Privileged roles that always get the short idle timeout, even for a duty officer."""


def session_limits(portal: Portal, roles: Collection[str]) -> SessionLimits:
    """Return the portal's session limits, or shift-long limits for an unprivileged duty officer."""
    on_duty = "duty_officer" in roles and not PRIVILEGED_ROLES & set(roles)
    return DUTY_SHIFT if portal == "operator" and on_duty else SESSION[portal]


def step_up_expiry(opened_at: datetime, stepped_up_at: datetime | None) -> datetime:
    """Return the time at which the login or latest step-up stops covering sensitive operations."""
    return (stepped_up_at or opened_at) + STEP_UP_WINDOW
