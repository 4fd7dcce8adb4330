"""Where each of the utility's people begins: at the work that their roles give them."""

from __future__ import annotations

from services.chassis.messages import Actor

_STARTS = (
    (("caseworker", "approver"), "/"),
    (("zone_operator",), "/bestillinger"),
    (("duty_officer",), "/hendelser"),
    (("firm_registrar",), "/foretak"),
    (("editor",), "/nyheter"),
    (("archivist",), "/journal"),
)


def start_page(actor: Actor) -> str:
    """The first of the lists that is theirs to work on."""
    return next((page for roles, page in _STARTS if actor.has(*roles)), "/")
