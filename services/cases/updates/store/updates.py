"""Queries for pending updates, and the cases that still need one after their firm changed."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import ColumnElement, and_, or_, select, tuple_
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.cases.model import Case, CaseParty, CaseUpdate, KnownFirm, PreviousFirm
from services.cases.model.updates import Changed
from services.cases.store.parties import CURRENT

BATCH_SIZE = 5
"""Cases locked per batch; small, because a request on any of them waits for the whole batch."""
BY_TURN = (Case.waiting_on, Case.due_order, Case.id)
"""Sort order of `ix_case_firm_ball`, the index of a firm's open cases."""


def schedule(
    session: Session, changed: Changed, subject_id: str, utility: str, at: datetime
) -> CaseUpdate:
    """Schedule an update of all cases of a changed firm or person, restarting any in progress; the
    `CaseUpdate` row is locked.
    """
    start: dict[str, Any] = {"since": at, "next_at": at, "after": None}
    return session.scalars(
        insert(CaseUpdate)
        .values(changed=changed, subject_id=subject_id, utility=utility, **start)
        .on_conflict_do_update(index_elements=["changed", "subject_id", "utility"], set_=start)
        .returning(CaseUpdate),
        execution_options={"populate_existing": True},
    ).one()


def lock_next(session: Session, at: datetime) -> CaseUpdate | None:
    """Lock the longest-waiting due update, skipping any that another transaction has locked."""
    return session.scalar(
        select(CaseUpdate)
        .where(CaseUpdate.next_at <= at)
        .order_by(CaseUpdate.next_at)
        .limit(1)
        .with_for_update(skip_locked=True)
    )


def find_of_firm(session: Session, firm: KnownFirm, after: str | None) -> Sequence[str]:
    """Return the ids of the next cases that do not yet reflect the firm's rename or merger."""
    if firm.merged_into is not None:
        return _find_of_merged(session, firm)
    return _find_of_renamed(session, firm, after)


def _find_of_renamed(session: Session, firm: KnownFirm, after: str | None) -> Sequence[str]:
    """Find open cases that still show a renamed firm's old name, starting after `after`."""
    query = select(Case.id).where(
        _is_of(firm),
        Case.waiting_on != "nobody",
        or_(Case.firm_name != firm.name, Case.firm_orgnr != firm.orgnr),
    )
    last = session.execute(select(*BY_TURN).where(Case.id == after)).one_or_none()
    if last is not None:
        query = query.where(tuple_(*BY_TURN) > tuple_(*last))
    return session.scalars(query.order_by(*BY_TURN).limit(BATCH_SIZE)).all()


def _find_of_merged(session: Session, firm: KnownFirm) -> Sequence[str]:
    """Find the cases still linked to a merged firm: open cases first, ended cases last."""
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
        if len(found) < BATCH_SIZE:
            found |= dict.fromkeys(session.scalars(query.limit(BATCH_SIZE)))
    return list(found)


def _is_of(firm: KnownFirm) -> ColumnElement[bool]:
    return and_(Case.utility == firm.utility, Case.firm_id == firm.firm_id)
