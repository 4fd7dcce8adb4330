"""Who is who in a practice, and how long it lasts."""

from __future__ import annotations

from datetime import datetime, timedelta

from services.chassis.clock import OSLO
from services.identity.contract.types.enums import StaffRole

TICKET = timedelta(minutes=1)
ERASED_AFTER = timedelta(hours=1)
"""By then all that was under way in it has come to rest."""
ENDS_AT_HOUR = 3
MOST_BEGUN, WITHIN = 10, timedelta(hours=1)
"""By one person. Each is some twenty cases that others wait behind; what ended stays known for as
long as it counts (`ERASED_AFTER`).
"""
PLAYER_POST: tuple[StaffRole, ...] = ("approver", "caseworker", "duty_officer", "zone_operator")
COLLEAGUE_POST: tuple[StaffRole, ...] = ("approver", "caseworker", "zone_operator")
COLLEAGUE = "Siri Saksbehandler"
OWN_FIRM = "Øvingsrør AS"
"""Whom somebody without a firm plays for."""
NEIGHBOURS_FIRM, NEIGHBOUR = "Nabo Rør og Grøft AS", "Nils Nabo"
TOWN = "Øvingsby"
PROFESSIONS = ("entreprenor", "konsulent", "rorlegger")
"""Every firm has them there, so that all case types can be tried."""
NOBODYS_SERIES = "+4742"
"""No mobile number that begins so has been given to anybody: pages show them as links to ring."""
MARK = "ØVELSE"
"""Begins the name of a practice's utility, which stands on each of its letters and messages."""


def last_night(now: datetime) -> datetime:
    """When practices ended last: each lasts until the night."""
    local = now.astimezone(OSLO)
    ended = local.replace(hour=ENDS_AT_HOUR, minute=0, second=0, microsecond=0)
    return ended if ended <= local else ended - timedelta(days=1)
