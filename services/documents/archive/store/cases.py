"""Queries for the content of messages, and for a case's number in the archive."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime

from sqlalchemy import func, select
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.chassis.clock import OSLO
from services.chassis.db.planned import PLANNED
from services.chassis.db.work import Work
from services.documents.archive.messages import Entry, Folder
from services.documents.model import (
    ArchiveCase,
    ArchiveEntry,
    ArchiveSettings,
    CaseAccess,
    Document,
)
from services.documents.store import documents
from services.documents.store.access import visible_to


def load_folders(session: Session, case_ids: Collection[str]) -> dict[str, Folder]:
    """Return each case with the settings of its archive and its number there.

    A case stays with the archive that was first sent anything about it.
    """
    sent = select(ArchiveEntry.kommunenr).filter_by(case_id=CaseAccess.case_id, is_attempted=True)
    first = select(func.min(Document.sent_at)).where(
        Document.case_id == CaseAccess.case_id, Document.journal_number.is_not(None)
    )
    facts = sent.limit(1).scalar_subquery(), first.scalar_subquery()
    rows = session.execute(
        select(CaseAccess, ArchiveSettings, ArchiveCase, *facts)
        .select_from(CaseAccess)
        .outerjoin(ArchiveSettings, ArchiveSettings.utility == CaseAccess.utility)
        .outerjoin(ArchiveCase, ArchiveCase.case_id == CaseAccess.case_id)
        .where(CaseAccess.case_id.in_(case_ids))
    )
    return {row[0].case_id: _folder(*row) for row in rows}


def _folder(
    case: CaseAccess,
    settings: ArchiveSettings | None,
    known: ArchiveCase | None,
    kommunenr: str | None,
    first: datetime | None,
) -> Folder:
    own = settings.municipalities if settings else {}
    if kommunenr is None:
        kommunenr = case.cadastral_numbers[:4] if case.cadastral_numbers[:4] in own else ""
    if kommunenr:
        settings = ArchiveSettings(**own[kommunenr]) if kommunenr in own else None
    opened_on = first.astimezone(OSLO).date() if first else None
    return Folder(
        case=case, opened_on=opened_on, settings=settings, kommunenr=kommunenr, known=known
    )


def list_entries(session: Session, case_id: str) -> Sequence[Entry]:
    """Return the case's accepted journal entries in order."""
    rows = session.scalars(
        select(Document)
        .where(
            Document.case_id == case_id,
            Document.journal_number.is_not(None),
            Document.redacts.is_(None),
            Document.removed_at.is_(None),
            documents.is_accepted(),
        )
        .order_by(Document.journal_number)
    ).all()
    shieldings = documents.find_shieldings(session, [row.id for row in rows])
    return [Entry(row, shieldings.get(row.id)) for row in rows]


def list_received(session: Session, utility: str, after: str, limit: int) -> Sequence[str]:
    """Return a page of the ids of the utility's received cases, in order."""
    return session.scalars(
        select(CaseAccess.case_id)
        .where(CaseAccess.utility == utility, CaseAccess.received, CaseAccess.case_id > after)
        .order_by(CaseAccess.case_id)
        .limit(limit)
    ).all()


def set_number(
    session: Session, row: ArchiveEntry, year: int, sequence: int, *, is_manual: bool
) -> None:
    """Store the archive's number for the entry's case, unless the case already has one."""
    values = {"year": year, "sequence": sequence, "is_manual": is_manual}
    session.execute(
        insert(ArchiveCase)
        .values(case_id=row.case_id, utility=row.utility, **values)
        .on_conflict_do_nothing()
    )


def list_numbered(work: Work, year: int, sequence: int) -> Sequence[CaseAccess]:
    """Return the cases that the actor may see and that have this number in the archive."""
    numbered = select(ArchiveCase.case_id).filter_by(
        utility=work.actor.utility, year=year, sequence=sequence
    )
    found = select(CaseAccess).where(CaseAccess.case_id.in_(numbered), visible_to(work.actor))
    return work.session.scalars(found.order_by(CaseAccess.number)).all()


def find_number(session: Session, case_id: str) -> ArchiveCase | None:
    """Return the case's number in the archive, if it is known."""
    return session.get(ArchiveCase, case_id, execution_options=PLANNED)
