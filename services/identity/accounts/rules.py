"""Rules for invitations and for changing another user's account."""

from __future__ import annotations

from datetime import datetime, timedelta

from services.chassis.messages import Actor
from services.identity.contract.errors import OwnAccount
from services.identity.contract.types.invitations import InvitationState

INVITATION_LIFETIME = timedelta(hours=48)
"""Lifetime of an invitation link."""
PHONE_RELEASE_LIFETIME = timedelta(hours=24)
"""How long a request to remove a staff member's lost phone waits for a second administrator."""


def ensure_not_self(actor: Actor, *people: str) -> None:
    """Raise OwnAccount if the actor's id is among `people`."""
    if actor.user_id in people:
        raise OwnAccount


def state_of_invitation(
    *,
    accepted: bool,
    withdrawn: bool,
    undelivered: bool,
    expires_at: datetime,
    at: datetime,
) -> InvitationState:
    if accepted:
        return "accepted"
    if withdrawn:
        return "withdrawn"
    if at >= expires_at:
        return "expired"
    return "undelivered" if undelivered else "open"
