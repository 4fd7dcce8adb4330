"""Validation and edit permissions for contact points."""

from __future__ import annotations

from services.notify.contract.errors import ContactUnreachable, EmergencyNumberStays
from services.notify.contract.roles import DUTY
from services.notify.contract.types.contacts import NewContactPoint

EMERGENCY = "emergency"
EDITORS = ("editor", "administrator")


def editors_of(purpose: str) -> tuple[str, ...]:
    """Return the roles that may edit the contact point. A permission error names the first."""
    return DUTY if purpose == EMERGENCY else EDITORS


def ensure_reachable(point: NewContactPoint) -> None:
    """Require a phone number or e-mail address; the duty centre must have a phone number.

    Raises ContactUnreachable, EmergencyNumberStays.
    """
    if not point.phone:
        ensure_removable(point.purpose)
    if not (point.phone or point.email):
        raise ContactUnreachable(purpose=point.purpose)


def ensure_removable(purpose: str) -> None:
    """Raise EmergencyNumberStays for the duty centre, which cannot be removed."""
    if purpose == EMERGENCY:
        raise EmergencyNumberStays
