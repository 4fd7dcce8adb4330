"""Fictional people and firms, limits and lifetimes of practice sandboxes."""

from __future__ import annotations

from datetime import datetime, timedelta

from services.chassis.clock import OSLO
from services.identity.contract.types.enums import StaffRole

TICKET_LIFETIME = timedelta(minutes=1)
ERASED_AFTER = timedelta(hours=1)
"""Delay between ending and erasing a sandbox, so that in-flight events can finish."""
ENDS_AT_HOUR = 3
MAX_STARTS, RATE_WINDOW = 10, timedelta(hours=1)
"""Rate limit on new sandboxes per user, since each queues about twenty sample cases.

Ended sandboxes are retained for the whole window (`ERASED_AFTER`), so they still count.
"""
PLAYER_ROLES: tuple[StaffRole, ...] = ("approver", "caseworker", "duty_officer", "zone_operator")
COLLEAGUE_ROLES: tuple[StaffRole, ...] = ("approver", "caseworker", "zone_operator")
COLLEAGUE = "Siri Saksbehandler"
OWN_FIRM = "Øvingsrør AS"
"""Name of the sandbox firm for a user who has no real firm."""
NEIGHBOURS_FIRM, NEIGHBOUR = "Nabo Rør og Grøft AS", "Nils Nabo"
TOWN = "Øvingsby"
PROFESSIONS = ("entreprenor", "konsulent", "rorlegger")
"""Professions of every sandbox firm, so that all case types can be tried."""
UNASSIGNED_MOBILE_PREFIX = "+4742"
"""Prefix of unassigned mobile numbers, used because pages show numbers as clickable links."""
NAME_PREFIX = "ØVELSE"
"""Prefix of a sandbox utility's name, which appears on all its letters and messages."""


def last_cutoff(now: datetime) -> datetime:
    """Return the most recent nightly cutoff (03:00 in Oslo), at which sandboxes end."""
    local = now.astimezone(OSLO)
    ended = local.replace(hour=ENDS_AT_HOUR, minute=0, second=0, microsecond=0)
    return ended if ended <= local else ended - timedelta(days=1)
