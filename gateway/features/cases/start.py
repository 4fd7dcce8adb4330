"""Selects a staff member's start page by role."""

from __future__ import annotations

from services.chassis.messages import Actor

_STARTS = (
    (("caseworker", "approver"), "/"),
    (("zone_operator",), "/dagens-jobber"),
    (("duty_officer",), "/hendelser"),
    (("firm_registrar", "editor", "archivist", "administrator"), "/i-dag"),
    (("auditor",), "/sporing"),
)


def start_page(actor: Actor) -> str:
    """Return the start page of the actor's first matching role."""
    return next((page for roles, page in _STARTS if actor.has(*roles)), "/")
