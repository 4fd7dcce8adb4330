"""Operations that configure and read the public journal."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

from sqlalchemy import Row

from services.chassis.clock import OSLO
from services.chassis.db import cursors, restores
from services.chassis.db.cursors import paginate
from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest, is_practice
from services.chassis.messages.editing import version_of
from services.documents.catalogue import legal_bases
from services.documents.contract.journals import (
    PublicEntry,
    PublicJournalOff,
    PublicJournalPage,
    PublicJournalSettings,
)
from services.documents.contract.operations.journal import (
    GetPublicJournalSettings,
    ListPublicJournal,
    SetPublicJournal,
)
from services.documents.model import PublicJournal, Utility
from services.documents.public_journal import store

DEFAULT_PERIOD = timedelta(days=30)
LONGEST_PERIOD = timedelta(days=366)


def get_public_journal_settings(
    _request: GetPublicJournalSettings, work: Work
) -> PublicJournalSettings:
    return _settings(work.session.get(PublicJournal, work.actor.utility))


def set_public_journal(request: SetPublicJournal, work: Work) -> PublicJournalSettings:
    utility = work.actor.utility
    stored = work.session.get(PublicJournal, utility, with_for_update=True)
    before = _settings(stored)
    request.ensure_newest(before.version)
    request = request.over(before)
    types = {"omitted_types", "types_without_address"}
    chosen = before.model_dump(include=types) | request.model_dump(include=types, exclude_none=True)
    row = PublicJournal(
        utility=utility, since=request.since, delay_days=request.delay_days, **chosen
    )
    work.session.merge(row)
    facts = request.model_dump(mode="json", include={"since", "delay_days"})
    facts |= {name: codes for name, codes in chosen.items() if codes}
    work.record("public_journal_set", chain=f"utility:{utility}", facts=facts)
    return _settings(row)


def _settings(row: PublicJournal | None) -> PublicJournalSettings:
    settings = PublicJournalSettings.model_validate(row or {}, from_attributes=True)
    return settings.model_copy(update={"version": version_of(settings.model_dump())})


def list_public_journal(request: ListPublicJournal, work: Work) -> PublicJournalPage:
    """List the published entries of a period, by default the last 30 published days.

    Raises PublicJournalOff, PausedAfterRestore, and InvalidRequest for a reversed period, one
    longer than a year, or an invalid cursor.
    """
    settings = work.session.get(PublicJournal, request.utility)
    if settings is None or settings.since is None or is_practice(request.utility):
        raise PublicJournalOff
    restores.ensure_not_paused(work.session, request.utility, "archivist")
    if request.since and request.until and request.until < request.since:
        raise InvalidRequest(errors=[FieldError(field="until", code="before_start")])
    newest = work.now.astimezone(OSLO).date() - timedelta(days=settings.delay_days)
    last = min(request.until or newest, newest)
    first = max(request.since or last - DEFAULT_PERIOD + timedelta(days=1), settings.since)
    if last - first > LONGEST_PERIOD:
        raise InvalidRequest(errors=[FieldError(field="until", code="period_over_a_year")])
    rows = store.list_entries(work.session, request, first, last)
    shown, cursor = paginate(rows, request.limit, _cursor)
    utility = work.session.get(Utility, request.utility)
    return PublicJournalPage(
        utility=request.utility,
        utility_name=utility.name if utility else request.utility,
        since=first,
        until=last,
        delay_days=settings.delay_days,
        items=[_entry(row) for row in shown],
        next=cursor,
    )


def _cursor(row: Row[*tuple[Any, ...]]) -> str:
    return cursors.write(str(row.journal_year), str(row.journal_sequence))


def _entry(row: Row[*tuple[Any, ...]]) -> PublicEntry:
    restriction = legal_bases.restriction(row.basis) if row.basis else None
    return PublicEntry(
        entry_id=row.id,
        journal_year=row.journal_year,
        journal_sequence=row.journal_sequence,
        journal_number=row.journal_number,
        journal_type=row.journal_type,
        journalled_on=row.sent_at.astimezone(OSLO).date(),
        dated_on=row.dated_on,
        case_number=row.number,
        case_title=" – ".join(filter(None, (row.type_title, row.place))),
        title=row.title or None,
        correspondent=row.correspondent or None,
        legal_basis=legal_bases.reference(row.basis) if row.basis else None,
        restriction=legal_bases.table().restrictions[restriction]["nb"] if restriction else None,
    )
