"""Selects a staff member's start page by role."""

from __future__ import annotations

from collections.abc import Collection

from gateway.platform.modules import is_served
from services.cases.contract.readers import STAFF_READERS
from services.chassis.messages import Actor

_STARTS = (
    (("caseworker", "approver"), "/"),
    (("zone_operator",), "/dagens-jobber"),
    (("duty_officer",), "/hendelser"),
    (("firm_registrar", "editor", "archivist", "administrator"), "/i-dag"),
    (("auditor",), "/sporing"),
)


def start_page(actor: Actor, modules_off: Collection[str] = ()) -> str:
    """Return the start page of the actor's first matching role."""
    pages = (page for roles, page in _STARTS if actor.has(*roles) and is_served(page, modules_off))
    return next(pages, "/" if actor.has(*STAFF_READERS) else "/min-side")
