"""Queries for letter jobs, letters' journal entries, and utility and firm read models."""

from __future__ import annotations

import json
from datetime import datetime
from typing import Any

from sqlalchemy import func, select, update
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.chassis.db.planned import run_planned
from services.chassis.i18n import Language, as_language
from services.documents.contract.types import LetterKind
from services.documents.model import Document, Firm, LetterJob, RecordSheet, Utility

UTM_32 = 25832
_CONTENT = func.coalesce(
    select(RecordSheet.sheet).where(RecordSheet.document_id == Document.id).scalar_subquery(),
    select(LetterJob.content)
    .where(LetterJob.case_id == Document.case_id, LetterJob.document_id == Document.id)
    .scalar_subquery(),
)
_ORDER = """
INSERT INTO letter_job (
    id, utility, case_id, letter, revision, language, content, created_at, attempts,
    leased_until, done_at, document_id)
VALUES (
    %(id)s, %(utility)s, %(case_id)s, %(letter)s, %(revision)s, %(language)s,
    %(content)s::jsonb, %(at)s, 0, %(at)s, %(done_at)s, %(document_id)s)
ON CONFLICT DO NOTHING RETURNING id
"""
_ENTER = """
WITH journal AS (
    UPDATE case_access SET journal_length = journal_length + received::int
    WHERE case_id = %(case_id)s RETURNING CASE WHEN received THEN journal_length END AS number
)
INSERT INTO document (
    id, utility, case_id, journal_type, filename, title, dated_on, kind, letter, uploader_id,
    uploader_name, created_at, sent_at, journal_number, state, size, sha256, media_type,
    inspected_at, attempts, leased_until, shielding_revision, remind_at, private_party, posting,
    promised_until)
VALUES (
    %(id)s, %(utility)s, %(case_id)s, 'U', %(filename)s, %(title)s, %(dated_on)s, %(kind)s,
    %(letter)s, '', %(sender)s, %(at)s, %(at)s, (SELECT number FROM journal), 'accepted',
    %(size)s, %(sha256)s, %(media_type)s, %(at)s, 0, %(at)s, 0, %(remind_at)s,
    %(private_party)s, CASE WHEN %(by_post)s THEN 'waiting' END, %(promised_until)s)
RETURNING journal_number
"""


def order(session: Session, *, content: dict[str, Any], **values: Any) -> bool:
    """Insert a letter job. Return False if one exists for this letter kind and case revision."""
    values = {"done_at": None, "document_id": None, **values}
    written = json.dumps(content, ensure_ascii=False)
    return bool(run_planned(session, _ORDER, {**values, "content": written}))


def enter(session: Session, **values: Any) -> int | None:
    """Lock the case and enter a letter in its journal. Return the entry's number, or None if the
    case is not received yet.
    """
    session.flush()
    number: int | None = run_planned(session, _ENTER, values)[0][0]
    return number


def replace_newest(session: Session, case_id: str, kind: LetterKind, document_id: str) -> None:
    """Mark the case's previous letter of this kind as replaced by `document_id`.

    A person who was to get the earlier decision gets the corrected one too.
    """
    earlier = (
        select(Document.id)
        .where(
            Document.case_id == case_id,
            Document.letter == kind,
            Document.replaced_by.is_(None),
            Document.id != document_id,
        )
        .order_by(Document.created_at.desc())
        .limit(1)
    )
    posting = session.scalar(
        update(Document)
        .where(Document.id == earlier.scalar_subquery())
        .values(replaced_by=document_id)
        .returning(Document.posting)
    )
    if kind == "decision" and posting in ("waiting", "sent"):  # also after a firm has taken over
        session.execute(update(Document).filter_by(id=document_id).values(posting="waiting"))


def lock_next(session: Session, now: datetime) -> tuple[LetterJob, Utility] | None:
    """Lock the longest-waiting letter job and return it with its utility.

    Jobs wait until the identity service has published their utility, whose name is in the
    letterhead.
    """
    found = session.execute(
        select(LetterJob, Utility)
        .join(Utility, Utility.utility_id == LetterJob.utility)
        .where(LetterJob.done_at.is_(None), LetterJob.leased_until <= now)
        .order_by(LetterJob.leased_until)
        .limit(1)
        .with_for_update(skip_locked=True, of=LetterJob)
    ).one_or_none()
    return (found[0], found[1]) if found else None


def lock_unwritten(session: Session, job_id: str) -> LetterJob | None:
    """Lock a letter job, or return None if it is already done."""
    return session.scalars(
        select(LetterJob)
        .where(LetterJob.id == job_id, LetterJob.done_at.is_(None))
        .with_for_update()
    ).one_or_none()


def language_and_sender(session: Session, firm_id: str, utility_id: str) -> tuple[Language, str]:
    firm, utility = session.get(Firm, (utility_id, firm_id)), session.get(Utility, utility_id)
    return as_language(firm.language if firm else ""), utility.name if utility else ""


def letterhead_of(session: Session, utility_id: str) -> dict[str, Any] | None:
    utility = session.get(Utility, utility_id)
    return utility.letterhead if utility else None


def get_content(session: Session, document: Document) -> dict[str, Any]:
    """Return the layout input of a journalled receipt or generated entry."""
    found = session.scalars(select(_CONTENT).select_from(Document).filter_by(id=document.id))
    return dict(found.one())


def lock_with_content(session: Session, document: Document) -> dict[str, Any]:
    """Lock and reload a receipt or generated entry, and return its layout input."""
    chosen = select(Document, _CONTENT).where(Document.id == document.id)
    locked = chosen.with_for_update(of=Document).execution_options(populate_existing=True)
    return dict(session.execute(locked).one()[1] or {})


def coordinate_system_of(session: Session, utility_id: str) -> int:
    """Return the utility's EPSG code for surveys, defaulting to UTM zone 32 until it is
    published.
    """
    known = select(Utility.coordinate_system).where(Utility.utility_id == utility_id)
    return session.scalar(known) or UTM_32


def upsert_utility(session: Session, utility_id: str, sequence: int, **facts: Any) -> None:
    """Update the utility's read model, unless a newer event has been applied."""
    new = insert(Utility).values(utility_id=utility_id, sequence=sequence, **facts)
    session.execute(
        new.on_conflict_do_update(
            index_elements=[Utility.utility_id],
            set_={**facts, "sequence": sequence},
            where=Utility.sequence < new.excluded.sequence,
        )
    )


def upsert_language(
    session: Session, utility: str, firm_id: str, language: str, revision: int
) -> None:
    """Store the firm's letter language, unless a newer revision is stored."""
    new = insert(Firm).values(
        utility=utility, firm_id=firm_id, language=language, revision=revision
    )
    session.execute(
        new.on_conflict_do_update(
            index_elements=[Firm.utility, Firm.firm_id],
            set_={"language": new.excluded.language, "revision": new.excluded.revision},
            where=Firm.revision < new.excluded.revision,
        )
    )
