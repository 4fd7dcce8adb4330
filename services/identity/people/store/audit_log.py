"""Audit log queries: a person's entries, and display names for the subjects of entries."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence

from sqlalchemy import select
from sqlalchemy.orm import Session

from services.chassis.db.tables import Audit
from services.chassis.db.trail import ids_of
from services.identity.model.firms import ApiKey, FirmAtUtility
from services.identity.model.people import Person


def of_person(
    session: Session,
    person_id: str,
    tags: Collection[str],
    *,
    staff_of: str,
    before: int | None,
    limit: int,
) -> Sequence[Audit]:
    """Return a person's audit log entries with these tags, newest first, before position `before`.

    `staff_of` limits the result to the operator portal of that utility.
    """
    entries = select(Audit).where(Audit.chain == f"person:{person_id}", Audit.tag.in_(tags))
    if staff_of:
        as_staff = Audit.facts["portal"].astext == "operator"
        entries = entries.where(Audit.utility == staff_of, as_staff)
    if before is not None:
        entries = entries.where(Audit.position < before)
    return session.scalars(entries.order_by(Audit.position.desc()).limit(limit)).all()


def chain_names(session: Session, utility: str, chains: Sequence[str]) -> Mapping[str, str]:
    """Map the audit log's hash chain ids (of people, firms and API keys) to current display names.

    An erased person is shown as a dash.
    """
    people, firms, keys = (ids_of(chains, kind) for kind in ("person", "firm", "api_key"))
    requested = (
        select(Person.person_id, Person.name).where(Person.person_id.in_(people.values())),
        select(FirmAtUtility.firm_id, FirmAtUtility.name).where(
            FirmAtUtility.firm_id.in_(firms.values()), FirmAtUtility.utility == utility
        ),
        select(ApiKey.key_id, ApiKey.name).where(ApiKey.key_id.in_(keys.values())),
    )
    called = {id: name for query in requested for id, name in session.execute(query)}
    return {chain: called[id] for chain, id in (people | firms | keys).items() if id in called}
