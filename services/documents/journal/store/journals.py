"""Queries for journal entries across all of a utility's cases."""

from __future__ import annotations

import re
from collections.abc import Sequence
from datetime import date, datetime, timedelta

from sqlalchemy import (
    ColumnElement,
    Select,
    and_,
    false,
    func,
    literal_column,
    select,
    union,
)

from services.cases.contract.case_numbers import full_number, is_case_number
from services.chassis.clock import OSLO
from services.chassis.db import moving_lists
from services.chassis.db.work import Work
from services.chassis.norway import end_of_day, start_of_day
from services.documents.contract.journals import JournalView
from services.documents.contract.operations import ListJournal
from services.documents.model import CaseAccess, Document, Shielding
from services.documents.model.cases import CASE_WORDS
from services.documents.model.documents import ENTRY_WORDS
from services.documents.store.access import visible_to

MAX_WORDS = 8
_WORD = re.compile(r"[^\W_]+")
_RUNNING_NUMBER = re.compile(r"([0-9]{1,8})/((?:19|20)[0-9]{2})")
_POSITION = re.compile(r"[0-9]{1,4}")
ENDING_WINDOW = timedelta(days=30)
Entry = tuple[Document, Shielding | None, CaseAccess]
"""A document with its active shielding and its case."""


def matching(q: str, utility: str) -> ColumnElement[bool]:
    """Filter entries by running number (`815/2026`), case or document number, or words.

    Each word must begin a word of the entry's title, correspondent or file name, or of its case's
    type, title or place.
    """
    q = q.strip()
    number, _, position = q.rpartition("-")
    found = [_of_case(utility, full_number(q) or q)]
    if running := _RUNNING_NUMBER.fullmatch(q):
        sequence, year = map(int, running.groups())
        found.append(and_(Document.journal_year == year, Document.journal_sequence == sequence))
    elif is_case_number(number) and _POSITION.fullmatch(position):
        of_case = _of_case(utility, full_number(number) or number)
        found.append(and_(of_case, Document.journal_number == int(position)))
    else:
        words = _WORD.findall(q)[:MAX_WORDS]
        found.append(and_(*(_has_word(utility, word) for word in words)) if words else false())
    own = Document.utility == utility
    return Document.id.in_(union(*(_ids(own, condition) for condition in found)))


def _ids(*which: ColumnElement[bool]) -> Select[str]:
    return select(Document.id).where(*which).correlate(None)


def _of_case(utility: str, number: str) -> ColumnElement[bool]:
    named = CaseAccess.utility == utility, CaseAccess.number == number
    return Document.case_id.in_(select(CaseAccess.case_id).where(*named).correlate(None))


def _has_word(utility: str, word: str) -> ColumnElement[bool]:
    prefix = func.to_tsquery("simple", f"{word}:*")
    cases = select(CaseAccess.case_id).where(
        CaseAccess.utility == utility,
        CaseAccess.received,
        CaseAccess.type != "",
        literal_column(CASE_WORDS).bool_op("@@")(prefix),
    )
    in_entry = literal_column(ENTRY_WORDS).bool_op("@@")(prefix)
    return Document.id.in_(
        union(
            _ids(Document.journal_sequence.is_not(None), in_entry),
            _ids(Document.case_id.in_(cases.correlate(None))),
        )
    )


def select_entries(work: Work, wanted: ListJournal) -> Select[Document, Shielding, CaseAccess]:
    """Select the wanted entries that are visible to the actor."""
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
    return entries.where(matching(wanted.q, work.actor.utility)) if wanted.q else entries


def page_entries(work: Work, wanted: ListJournal) -> tuple[Sequence[Entry], str | None]:
    """Return a page of entries visible to the actor, and the next cursor. Raises InvalidRequest."""
    is_ending = wanted.view == "ending"
    return moving_lists.page(
        work.session,
        wanted,
        select_entries(work, wanted),
        by=Shielding.ends_at if is_ending else Document.sent_at,
        ids=[Document.id],
        moved=moving_lists.written(Shielding if is_ending else Document),
        limit=wanted.limit,
        descending=wanted.view in {"today", "week", "period"},
    )


def _view_filters(wanted: ListJournal, now: datetime) -> Sequence[ColumnElement[bool]]:
    today = now.astimezone(OSLO).date()
    monday = today - timedelta(days=today.weekday())
    waits = Document.journal_type == "N", Document.followed_up_at.is_(None)
    requested: dict[JournalView, Sequence[ColumnElement[bool]]] = {
        "today": [Document.sent_at >= start_of_day(today)],
        "week": [Document.sent_at >= start_of_day(monday)],
        "period": _within(wanted.since, wanted.until),
        "ending": [Shielding.ends_at <= now + ENDING_WINDOW],
        "follow_up": waits,
    }
    return requested[wanted.view]


def _within(since: date | None, until: date | None) -> Sequence[ColumnElement[bool]]:
    first = [Document.sent_at >= start_of_day(since)] if since else []
    last = [Document.sent_at < end_of_day(until)] if until else []
    return [*first, *last]
