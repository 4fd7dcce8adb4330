"""Queries for deficiency letters, their items and unsent letter drafts."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from datetime import datetime

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from services.cases.contract.types.deficiencies import DeficiencyView, MissingItem
from services.cases.contract.types.deficiencies import PreparedLetter as PreparedContent
from services.cases.contract.types.enums import Severity
from services.cases.model import Case, Letter, LetterItem, PreparedLetter
from services.chassis.ids import new_id


def add(
    session: Session, case: Case, severity: Severity, asked_due_at: datetime, at: datetime
) -> Letter:
    """Add an empty deficiency letter with the case's next letter number."""
    last = session.scalar(select(func.max(Letter.number)).where(Letter.case_id == case.id))
    letter = Letter(
        case_id=case.id,
        number=(last or 0) + 1,
        utility=case.utility,
        severity=severity,
        sent_at=at,
        asked_due_at=asked_due_at,
        due_at=asked_due_at,
        closed_at=None,
        unposted=case.applicant.is_person,
    )
    session.add(letter)
    session.flush()
    return letter


def add_items(
    session: Session,
    letter: Letter,
    missing: Iterable[MissingItem],
    step_of: Callable[[str], str],
) -> list[LetterItem]:
    """Add items to a letter, continuing the case's item numbering.

    `step_of` returns the form step that contains an item's target.
    """
    last = session.scalar(
        select(func.max(LetterItem.number)).where(LetterItem.case_id == letter.case_id)
    )
    items = [
        LetterItem(
            id=new_id(),
            case_id=letter.case_id,
            letter=letter.number,
            number=number,
            code=item.code,
            reason=item.reason,
            step=step_of(item.target),
            text=item.text,
            target=item.target,
            mark=item.mark,
            state="open",
            answer="",
            document_ids=[],
            answered_at=None,
        )
        for number, item in enumerate(missing, start=(last or 0) + 1)
    ]
    session.add_all(items)
    session.flush()
    return items


def find_open(session: Session, case_id: str) -> Letter | None:
    """Return the case's open deficiency letter (awaiting answers or their review), or None."""
    return session.scalar(
        select(Letter)
        .where(Letter.case_id == case_id, Letter.closed_at.is_(None))
        .order_by(Letter.number.desc())
        .limit(1)
    )


def get_open(session: Session, case_id: str) -> Letter:
    """Return the open deficiency letter of a case whose status guarantees that it has one."""
    return session.scalars(
        select(Letter).where(Letter.case_id == case_id, Letter.closed_at.is_(None))
    ).one()


def list_items(session: Session, letter: Letter) -> list[LetterItem]:
    """Return the items of a deficiency letter, in order."""
    return list(
        session.scalars(
            select(LetterItem)
            .where(LetterItem.case_id == letter.case_id, LetterItem.letter == letter.number)
            .order_by(LetterItem.number)
        )
    )


def asks_to_replace(session: Session, case_id: str, document_id: str) -> bool:
    """Return whether a letter item already asks for a replacement of the document."""
    asking = select(LetterItem.id).filter_by(
        case_id=case_id, code="replace_document", target=document_id
    )
    return session.scalar(asking.limit(1)) is not None


def is_answered_with(session: Session, case_id: str, document_id: str) -> bool:
    """Return whether the firm answered a letter item with the document."""
    answered = select(LetterItem.id).where(
        LetterItem.case_id == case_id, LetterItem.document_ids.contains([document_id])
    )
    return session.scalar(answered.limit(1)) is not None


def list_views(session: Session, case_id: str) -> list[DeficiencyView]:
    """Return the case's deficiency letters with their items, oldest first, in one query."""
    rows = session.execute(
        select(Letter, LetterItem)
        .join(
            LetterItem,
            (LetterItem.case_id == Letter.case_id) & (LetterItem.letter == Letter.number),
        )
        .where(Letter.case_id == case_id)
        .order_by(Letter.number, LetterItem.number)
    ).all()
    letters = {letter.number: letter for letter, _ in rows}
    return [
        DeficiencyView(
            number=number,
            severity=letter.severity,
            sent_at=letter.sent_at,
            due_at=letter.due_at,
            closed_at=letter.closed_at,
            closes_after=letter.closes_after,
            document_ids=letter.document_ids,
            items=[item.view() for _, item in rows if item.letter == number],
        )
        for number, letter in letters.items()
    ]


def get_prepared(session: Session, case_id: str) -> PreparedContent | None:
    """Return the case's unsent draft of a deficiency letter, or None."""
    row = session.get(PreparedLetter, case_id)
    return row.content if row else None


def save_prepared(session: Session, case_id: str, content: PreparedContent) -> None:
    """Save the draft of a deficiency letter, replacing any earlier draft."""
    session.merge(PreparedLetter(case_id=case_id, content=content))
    session.flush()


def delete_prepared(session: Session, case_id: str) -> None:
    """Delete the draft of a deficiency letter after it was sent or discarded."""
    row = session.get(PreparedLetter, case_id)
    if row is not None:
        session.delete(row)
        session.flush()
