"""Queries for the links between Ansattporten identities and accounts."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import delete, select
from sqlalchemy.orm import Session

from services.chassis.keyed_hash import keyed_hash
from services.identity.contract.errors import AnsattportenInUse
from services.identity.login.model.factors import AnsattportenLink
from services.identity.login.rules.ansattporten import Ansattporten
from services.identity.store import guards


def subject_hash(client: Ansattporten, subject: str) -> str:
    """Return the hash under which an identity is stored. A `sub` is unique per client only."""
    parts = (client.utility, client.issuer, client.client_id, subject)
    return keyed_hash("ansattporten", "\0".join(parts))


def find(session: Session, identity: str) -> AnsattportenLink | None:
    """Return the link with this subject hash, or None."""
    return session.scalars(select(AnsattportenLink).filter_by(subject_hash=identity)).one_or_none()


def of_person(session: Session, person_id: str, utility: str) -> AnsattportenLink | None:
    """Return a person's link at a utility, or None."""
    return session.get(AnsattportenLink, (person_id, utility))


def save(session: Session, person_id: str, utility: str, identity: str, at: datetime) -> None:
    """Link the identity, replacing the person's earlier one. Raises AnsattportenInUse."""
    guards.try_lock(session, f"ansattporten:{identity}")
    known = find(session, identity)
    if known is not None and known.person_id != person_id:
        raise AnsattportenInUse
    session.merge(
        AnsattportenLink(
            person_id=person_id, utility=utility, subject_hash=identity, linked_at=at, used_at=None
        )
    )


def remove(session: Session, person_id: str) -> int:
    """Delete a person's links at all utilities; return the count."""
    gone = delete(AnsattportenLink).filter_by(person_id=person_id)
    return len(session.execute(gone.returning(AnsattportenLink.utility)).all())
