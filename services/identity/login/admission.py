"""Access checks and audit entries for logins that need no password."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.keyed_hash import keyed_hash
from services.chassis.messages import Refusal
from services.identity.contract.errors import (
    AccountDeactivated,
    BlockedByFirm,
    LoginNotAllowed,
)
from services.identity.contract.events.sessions import LoginRefused
from services.identity.contract.types.enums import Portal
from services.identity.model.people import Person
from services.identity.people.memberships import may_use_portal
from services.identity.store import people


def ensure_admitted(work: Work, person: Person, portal: Portal, utility: str) -> None:
    """Apply the access rules of a password login to a user who is already authenticated.

    Raises what `why_locked` returns, or LoginNotAllowed, and records that in the audit log.
    """
    if may_use_portal(work, person, portal):
        return
    refused = LoginRefused(person_id=person.person_id, portal=portal, why="locked")
    work.emit(refused, utility=utility)
    raise why_locked(work, person, portal) or LoginNotAllowed


def why_locked(work: Work, person: Person, portal: Portal) -> type[Refusal] | None:
    """Return the refusal that says who can let the user in. Reveal it only once authenticated."""
    if portal == "contractor" and people.is_blocked_in_firm(work.session, person.person_id):
        return BlockedByFirm
    return AccountDeactivated if person.deactivated_at else None


def record_unknown(work: Work, credential: str, portal: Portal, utility: str) -> None:
    """Record a login with a credential that belongs to no account in the audit log."""
    work.record(
        "login_refused.unknown",
        chain=f"address:{keyed_hash('unknown-credential', credential)[:32]}",
        facts={"portal": portal, "why": "factor"},
        utility=utility,
    )
