"""Which cases are still to follow a change of their firm or caseworker."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import ColumnElement, and_, or_, select, tuple_
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.cases.domain.statuses import ENDED
from services.cases.model import Case, CaseParty, CaseUpdate, KnownFirm, KnownPerson, PreviousFirm
from services.cases.model.updates import Changed
from services.cases.store.parties import CURRENT

AT_ONCE = 5
"""Cases locked together: what somebody does with one of them waits for all."""
BY_TURN = (Case.waiting_on, Case.due_order, Case.id)
"""The order of `ix_case_firm_ball`, which holds what is running."""


def schedule(
    session: Session, changed: Changed, subject_id: str, utility: str, at: datetime
) -> CaseUpdate:
    """All cases concerned are to be looked at, from the first; the row is locked."""
    start: dict[str, Any] = {"since": at, "next_at": at, "after": None}
    return session.scalars(
        insert(CaseUpdate)
        .values(changed=changed, subject_id=subject_id, utility=utility, **start)
        .on_conflict_do_update(index_elements=["changed", "subject_id", "utility"], set_=start)
        .returning(CaseUpdate),
        execution_options={"populate_existing": True},
    ).one()


def lock_next(session: Session, at: datetime) -> CaseUpdate | None:
    """The one that has waited longest, unless somebody has just changed it again."""
    return session.scalar(
        select(CaseUpdate)
        .where(CaseUpdate.next_at <= at)
        .order_by(CaseUpdate.next_at)
        .limit(1)
        .with_for_update(skip_locked=True)
    )


def find_of_firm(session: Session, firm: KnownFirm, after: str | None) -> Sequence[str]:
    """The next cases that do not have the firm's name, or the firm it was merged into."""
    if firm.merged_into is not None:
        return _find_of_merged(session, firm)
    return _find_of_renamed(session, firm, after)


def _find_of_renamed(session: Session, firm: KnownFirm, after: str | None) -> Sequence[str]:
    """Running cases alone; `after` spares the database those that were looked at before."""
    query = select(Case.id).where(
        _is_of(firm),
        Case.waiting_on != "nobody",
        or_(Case.firm_name != firm.name, Case.firm_orgnr != firm.orgnr),
    )
    last = session.execute(select(*BY_TURN).where(Case.id == after)).one_or_none()
    if last is not None:
        query = query.where(tuple_(*BY_TURN) > tuple_(*last))
    return session.scalars(query.order_by(*BY_TURN).limit(AT_ONCE)).all()


def _find_of_merged(session: Session, firm: KnownFirm) -> Sequence[str]:
    """What the merged firm still has: running cases first, those that ended last."""
    own = select(Case.id).where(_is_of(firm))
    taking_part = select(CaseParty.case_id).where(
        CaseParty.utility == firm.utility,
        CaseParty.firm_id == firm.firm_id,
        CaseParty.state.in_(CURRENT),
    )
    left = select(PreviousFirm.case_id).filter_by(utility=firm.utility, firm_id=firm.firm_id)
    found: dict[str, None] = {}
    for query in (
        own.where(Case.waiting_on != "nobody").order_by(*BY_TURN),
        taking_part,
        left,
        own.order_by(Case.updated_at.desc(), Case.id.desc()),
    ):
        if len(found) < AT_ONCE:
            found |= dict.fromkeys(session.scalars(query.limit(AT_ONCE)))
    return list(found)


def find_of_caseworker_who_left(session: Session, person_id: str) -> Sequence[str]:
    """Cases that have not ended, at utilities where the person handles none any more."""
    person = session.get_one(KnownPerson, person_id, populate_existing=True)
    handles = person.active and "caseworker" in person.staff_roles
    return session.scalars(
        select(Case.id)
        .where(
            Case.caseworker_id == person_id,
            Case.status.not_in(ENDED),
            Case.utility.not_in(person.staff_of if handles else []),
        )
        .limit(AT_ONCE)
    ).all()


def _is_of(firm: KnownFirm) -> ColumnElement[bool]:
    return and_(Case.utility == firm.utility, Case.firm_id == firm.firm_id)
