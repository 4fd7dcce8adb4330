"""Role checks of the identity service, and the states of an invitation."""

from __future__ import annotations

from datetime import datetime, timedelta

from services.chassis.messages import Actor, RoleMissing
from services.identity.contract.errors import OwnAccount
from services.identity.contract.types.invitations import InvitationState

INVITATION_LIFETIME = timedelta(hours=48)
"""Lifetime of an invitation link."""
PHONE_RELEASE_LIFETIME = timedelta(hours=24)
"""How long a request to remove a staff member's lost phone waits for a second administrator."""
FIRM_MANAGERS = ("administrator", "firm_registrar")
HANDLERS = ("caseworker", "approver", "zone_operator", "duty_officer")
READERS = (*FIRM_MANAGERS, "auditor")


def ensure_registrar(actor: Actor) -> None:
    """Raise RoleMissing unless the actor is a firm registrar."""
    if not actor.has("firm_registrar"):
        raise RoleMissing


def ensure_may_read_firms(actor: Actor) -> None:
    """Raise RoleMissing unless the actor is a registrar, administrator or auditor."""
    if not actor.has(*READERS):
        raise RoleMissing


def ensure_handles_cases(actor: Actor) -> None:
    """Raise RoleMissing unless the actor has a role that deals with firms about their cases."""
    if not actor.has(*HANDLERS):
        raise RoleMissing


def ensure_may_administer_users(actor: Actor) -> None:
    """Raise RoleMissing unless the actor is a firm or utility administrator, or a registrar."""
    needed = ("firm_admin",) if actor.audience == "contractor" else FIRM_MANAGERS
    if not actor.has(*needed):
        raise RoleMissing


def ensure_may_read_users(actor: Actor) -> None:
    """Raise RoleMissing unless the actor may administer users or is an auditor."""
    needed = ("firm_admin",) if actor.audience == "contractor" else READERS
    if not actor.has(*needed):
        raise RoleMissing


def ensure_may_read_staff(actor: Actor) -> None:
    """Raise RoleMissing unless the actor is an administrator or auditor."""
    if not actor.has("administrator", "auditor"):
        raise RoleMissing


def ensure_administrator(actor: Actor) -> None:
    """Raise RoleMissing unless the actor is a utility administrator."""
    if actor.audience != "operator" or not actor.has("administrator"):
        raise RoleMissing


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
    """Return an invitation's state at the given time."""
    if accepted:
        return "accepted"
    if withdrawn:
        return "withdrawn"
    if at >= expires_at:
        return "expired"
    return "undelivered" if undelivered else "open"
