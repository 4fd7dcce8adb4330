"""Roles that may write and decide; the roles that may read are in `contract/readers.py`."""

from __future__ import annotations

from services.chassis.messages import Actor, RoleMissing

FIRM_WRITERS = ("firm_admin", "applicant")
FIRM_CORRESPONDENTS = ("firm_admin", "applicant", "field_worker")
STAFF_CORRESPONDENTS = ("caseworker", "approver", "zone_operator")
EXEMPTION_GRANTERS = ("zone_operator", "approver")
"""Roles that may exempt a firm or case from a freeze window."""


def ensure_role(actor: Actor, *roles: str) -> None:
    """Raise RoleMissing unless the actor has one of the roles."""
    if not actor.has(*roles):
        raise RoleMissing(needs=list(roles))
