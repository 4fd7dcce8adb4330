"""Query for overdue deficiency letters."""

from __future__ import annotations

from sqlalchemy import func, select

from services.cases.contract.types.deficiencies import UnansweredRow
from services.cases.model import Case, Letter, LetterItem
from services.cases.store.access import visible
from services.cases.store.firm_requests import has_time_request
from services.chassis.db.work import Work


def list_unanswered(work: Work, limit: int) -> list[UnansweredRow]:
    """Return the overdue letters on visible cases, longest overdue first, in one query."""
    open_items = (
        select(func.count())
        .where(
            LetterItem.case_id == Letter.case_id,
            LetterItem.letter == Letter.number,
            LetterItem.state == "open",
        )
        .scalar_subquery()
    )
    rows = work.session.execute(
        select(Letter, Case, open_items, has_time_request(work.now))
        .join(Case, Case.id == Letter.case_id)
        .where(
            visible(work.actor),
            Letter.utility == work.actor.utility,
            Letter.closed_at.is_(None),
            Letter.due_at <= work.now,
            Case.status == "information_requested",
        )
        .order_by(Letter.due_at, Letter.case_id)
        .limit(limit)
    ).all()
    return [_row(work, letter, case, items, on_hold=held) for letter, case, items, held in rows]


def _row(
    work: Work, letter: Letter, case: Case, open_items: int, *, on_hold: bool
) -> UnansweredRow:
    closes_after, question = letter.closing_announced_for, case.asked_at is not None
    return UnansweredRow(
        case_id=case.id,
        number_of_case=case.number,
        type_title=case.type_title,
        title=case.title,
        place=case.place,
        firm=case.firm,
        applicant=case.applicant,
        caseworker=case.caseworker,
        letter=letter.number,
        open_items=open_items,
        due_at=letter.due_at,
        told_at=letter.overdue_told_at if closes_after else None,
        closes_after=closes_after,
        closable=closes_after is not None
        and closes_after <= work.now
        and not (on_hold or question),
        time_requested=on_hold,
        question=question,
    )
