"""Access checks and audit entries for logins that need no password."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.keyed_hash import keyed_hash
from services.identity.contract.errors import BlockedByFirm, LoginNotAllowed
from services.identity.contract.events.sessions import LoginRefused
from services.identity.contract.types.enums import Portal
from services.identity.model.people import Person
from services.identity.people.memberships import may_use_portal
from services.identity.store import people


def ensure_admitted(work: Work, person: Person, portal: Portal, utility: str) -> None:
    """Apply the access rules of a password login to a user who is already authenticated.

    Raises BlockedByFirm or LoginNotAllowed, and records that in the audit log.
    """
    if may_use_portal(work, person, portal):
        return
    refused = LoginRefused(person_id=person.person_id, portal=portal, why="locked")
    work.emit(refused, utility=utility)
    raise BlockedByFirm if is_blocked_by_firm(work, person, portal) else LoginNotAllowed


def is_blocked_by_firm(work: Work, person: Person, portal: Portal) -> bool:
    """Return whether a firm has locked the user out. Reveal it only to the authenticated user."""
    if not person.active or portal != "contractor":
        return False
    return people.is_blocked_in_firm(work.session, person.person_id)


def record_unknown(work: Work, credential: str, portal: Portal, utility: str) -> None:
    """Record a login with a credential that belongs to no account in the audit log."""
    work.record(
        "login_refused.unknown",
        chain=f"address:{keyed_hash('unknown-credential', credential)[:32]}",
        facts={"portal": portal, "why": "factor"},
        utility=utility,
    )
