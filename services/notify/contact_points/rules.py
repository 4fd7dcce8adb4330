"""What a contact point must have, and who answers for it."""

from __future__ import annotations

from services.notify.contract.errors import ContactUnreachable, EmergencyNumberStays
from services.notify.contract.types.contacts import NewContactPoint
from services.notify.domain.access import DUTY

EMERGENCY = "emergency"
EDITORS = ("editor", "administrator")


def editors_of(purpose: str) -> tuple[str, ...]:
    """The roles that set the contact point; the first is the one asked for."""
    return DUTY if purpose == EMERGENCY else EDITORS


def ensure_reachable(point: NewContactPoint) -> None:
    """By telephone or e-mail; the duty centre by telephone.

    Raises ContactUnreachable, EmergencyNumberStays.
    """
    if not point.phone:
        ensure_removable(point.purpose)
    if not (point.phone or point.email):
        raise ContactUnreachable(purpose=point.purpose)


def ensure_removable(purpose: str) -> None:
    """Everything but the duty centre. Raises EmergencyNumberStays."""
    if purpose == EMERGENCY:
        raise EmergencyNumberStays
