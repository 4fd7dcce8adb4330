"""Storage of which staff members have a case open."""

from __future__ import annotations

from datetime import timedelta

from sqlalchemy import select
from sqlalchemy.dialects.postgresql import insert

from services.cases.contract.types.parties import PersonRef
from services.cases.model import Case, CaseSeen, KnownPerson
from services.chassis.db.work import Work

LIFETIME = timedelta(seconds=60)
"""How long a report counts. The case page renews it three times in this period."""


def report(work: Work, case: Case, *, present: bool) -> None:
    """Renew or withdraw the actor's presence, without changing when they last viewed the case."""
    until = work.now + LIFETIME if present else None
    work.session.execute(
        insert(CaseSeen)
        .values(person_id=work.actor.user_id, case_id=case.id, at=work.now, open_until=until)
        .on_conflict_do_update(index_elements=["person_id", "case_id"], set_={"open_until": until})
    )


def list_others(work: Work, case: Case) -> list[PersonRef]:
    """Return the actor's colleagues who have the case open, sorted by name."""
    found = work.session.execute(
        select(KnownPerson.person_id, KnownPerson.name)
        .join(CaseSeen, CaseSeen.person_id == KnownPerson.person_id)
        .where(
            CaseSeen.case_id == case.id,
            CaseSeen.open_until > work.now,
            CaseSeen.person_id != work.actor.user_id,
        )
        .order_by(KnownPerson.name, KnownPerson.person_id)
    )
    return [PersonRef(person_id=person_id, name=name) for person_id, name in found]
