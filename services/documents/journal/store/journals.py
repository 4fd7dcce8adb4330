"""Queries for journal entries across all of a utility's cases."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime, timedelta

from sqlalchemy import ColumnElement, and_, select, tuple_

from services.chassis.clock import OSLO
from services.chassis.db import cursors
from services.chassis.db.cursors import paginate
from services.chassis.db.work import Work
from services.chassis.norway import end_of_day, start_of_day
from services.documents.contract.journals import JournalView
from services.documents.contract.operations import ListJournal
from services.documents.journal.store.search import matching
from services.documents.model import CaseAccess, Document, Shielding
from services.documents.store.access import visible_to

ENDING_WINDOW = timedelta(days=30)
Entry = tuple[Document, Shielding | None, CaseAccess]
"""A document with its active shielding and its case."""


def page_entries(work: Work, wanted: ListJournal) -> tuple[Sequence[Entry], str | None]:
    """Return a page of entries visible to the actor, and the next cursor. Raises InvalidRequest."""
    at = Shielding.ends_at if wanted.view == "ending" else Document.sent_at
    holds = and_(Shielding.document_id == Document.id, Shielding.lifted_at.is_(None))
    entries = (
        select(Document, Shielding, CaseAccess)
        .join(CaseAccess, CaseAccess.case_id == Document.case_id)
        .outerjoin(Shielding, holds)
        .where(
            Document.utility == work.actor.utility,
            Document.journal_number.is_not(None),
            Document.redacts.is_(None),
            visible_to(work.actor),
            *_view_filters(wanted, work.now),
        )
    )
    if wanted.q:
        entries = entries.where(matching(wanted.q, work.actor.utility))
    place, last_read = tuple_(at, Document.id), cursors.read_time(wanted.cursor)
    if wanted.view in {"today", "week", "period"}:
        entries = entries.order_by(at.desc(), Document.id.desc())
        entries = entries.where(place < last_read) if last_read else entries
    else:
        entries = entries.order_by(at, Document.id)
        entries = entries.where(place > last_read) if last_read else entries
    rows = [(*row,) for row in work.session.execute(entries.limit(wanted.limit + 1))]

    def cursor_after(document: Document, shielding: Shielding | None) -> str:
        ended = shielding.ends_at if wanted.view == "ending" and shielding else document.sent_at
        return cursors.write(ended or document.created_at, document.id)

    return paginate(rows, wanted.limit, lambda last: cursor_after(last[0], last[1]))


def _view_filters(wanted: ListJournal, now: datetime) -> Sequence[ColumnElement[bool]]:
    today = now.astimezone(OSLO).date()
    monday = today - timedelta(days=today.weekday())
    waits = Document.journal_type == "N", Document.followed_up_at.is_(None)
    asked: dict[JournalView, Sequence[ColumnElement[bool]]] = {
        "today": [Document.sent_at >= start_of_day(today)],
        "week": [Document.sent_at >= start_of_day(monday)],
        "period": _within(wanted.since, wanted.until),
        "ending": [Shielding.ends_at <= now + ENDING_WINDOW],
        "follow_up": waits,
    }
    return asked[wanted.view]


def _within(since: date | None, until: date | None) -> Sequence[ColumnElement[bool]]:
    first = [Document.sent_at >= start_of_day(since)] if since else []
    last = [Document.sent_at < end_of_day(until)] if until else []
    return [*first, *last]
