"""Issuing of the links with which an owner reads and answers, without an account."""

from __future__ import annotations

import secrets
from datetime import timedelta

from services.cases.case.locked import LockedCase
from services.cases.contract.events.owners import OwnerLinkIssued
from services.cases.domain.owner import Owner
from services.cases.owners.model import OwnerLink
from services.cases.store import identity, utility_rules
from services.chassis.keyed_hash import keyed_hash
from services.chassis.seal import seal

LIFETIME = timedelta(days=60)
ANNOUNCED_LETTERS = ("decision", "acceptance", "statement", "advance_notice", "repair_order")


def hash_of(secret: str) -> str:
    return keyed_hash("owner-link", secret)


def expect_confirmation(case: LockedCase) -> None:
    """Mark a new case as waiting for its owner, if the utility asks for that on its type."""
    row, session = case.row, case.work.session
    if row.type in utility_rules.get(session, row.utility).owner_confirms:
        row.owner = Owner() if identity.uses(session, row.utility, "owner_links") else None


def announce_letter(case: LockedCase) -> None:
    """Send a new link, to the recipient of the earlier ones or else to the form's client."""
    row, client = case.row, case.type.client(case.row.form)
    if row.owner is None or not identity.uses(case.work.session, row.utility, "owner_links"):
        return
    if contact := row.owner.contact or (client and (client.email or client.mobile)):
        send(case, row.owner.model_copy(update={"contact": contact}), asks=False)


def send(case: LockedCase, owner: Owner, *, asks: bool) -> None:
    """Store the owner, and send a link to their contact."""
    row, secret, expires_at = case.row, secrets.token_hex(16), case.work.now + LIFETIME
    row.owner = owner
    case.work.session.add(
        OwnerLink(
            secret_hash=hash_of(secret),
            utility=row.utility,
            case_id=row.id,
            generation=owner.generation,
            expires_at=expires_at,
        )
    )
    case.note("send_owner_link", {"via": owner.masked_contact})
    case.emit(
        OwnerLinkIssued,
        recipient=owner.contact,
        sealed=seal(secret),
        expires_at=expires_at,
        asks=asks,
    )
