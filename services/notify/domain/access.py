"""Role checks shared by notify's features."""

from __future__ import annotations

from services.chassis.messages import Actor, RoleMissing
from services.notify.contract.types.property_incidents import INCIDENT_READER_ROLES

DUTY = ("duty_officer", "administrator")
"""The roles that handle incidents and manage the duty number and the on-call roster."""
INCIDENT_READERS = INCIDENT_READER_ROLES
SCREEN = "screen"
"""The only role of a wall display, on which no person is logged in."""
NOTICE_AUTHORS = ("duty_officer", "zone_operator", "administrator")
"""The roles that may write and release public notices."""


def ensure_role(actor: Actor, *roles: str) -> None:
    """Raises RoleMissing unless a member of a utility's staff holds one of the roles."""
    if actor.audience != "operator" or not actor.utility or not actor.has(*roles):
        raise RoleMissing(needs=roles[0])


def is_editor(actor: Actor, utility: str) -> bool:
    """Return whether the actor is an editor at the utility."""
    return actor.audience == "operator" and actor.has("editor") and actor.utility == utility


def may_write_notices(actor: Actor, utility: str) -> bool:
    """Return whether the actor may write the utility's public notices."""
    return actor.audience == "operator" and actor.has(*NOTICE_AUTHORS) and actor.utility == utility
