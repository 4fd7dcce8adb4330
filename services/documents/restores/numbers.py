"""Reports lost entries and requests, and moves each counter past the numbers that they took."""

from __future__ import annotations

from sqlalchemy import update

from services.chassis.db.restoring import Restoring
from services.documents.access_requests import store as access_requests
from services.documents.model import (
    AccessRequest,
    ArchiveEntry,
    CaseAccess,
    Document,
    JournalCounter,
)

ENTRIES_PER_DAY, REQUESTS_PER_DAY, ENTRIES_PER_CASE_AND_DAY = 10_000, 100, 50


def skip_running_numbers(restoring: Restoring) -> None:
    session, margin = restoring.work.session, restoring.margin(ENTRIES_PER_DAY)
    newer = {(each.utility, each.year): each.last for each in restoring.newer(JournalCounter)}
    for utility in restoring.utilities:
        for year in restoring.years:
            stored = session.get(JournalCounter, (utility, year))
            before = stored.last if stored else 0
            last = max(before, newer.get((utility, year), 0)) + margin
            if last > before:
                session.merge(JournalCounter(utility=utility, year=year, last=last))
                restoring.report(utility, "skipped", f"{before + 1}/{year} – {last}/{year}")


def skip_entry_numbers(restoring: Restoring) -> None:
    """Skip the numbers of the entries within each case."""
    numbers = {}
    for newer, case in restoring.compare(CaseAccess):
        numbers[newer.case_id] = newer.number or "", newer.case_id if case and case.number else ""
        if case and case.received:
            case.journal_length = max(case.journal_length, newer.journal_length)
    if margin := restoring.margin(ENTRIES_PER_CASE_AND_DAY):
        length = CaseAccess.journal_length + margin
        cases = update(CaseAccess).filter_by(received=True).values(journal_length=length)
        restoring.work.session.execute(cases)
    filed = {each.document_id: each.number for each in restoring.newer(ArchiveEntry)}
    for entry, stored in restoring.compare(Document):
        if entry.journal_sequence and not (stored and stored.journal_number):
            number, case_id = numbers.get(entry.case_id, ("", ""))
            restoring.report(
                entry.utility,
                "entry",
                f"{entry.journal_sequence}/{entry.journal_year}, {number}",
                entry.sent_at,
                subject_id=case_id,
                detail=filed.get(entry.id, ""),
                inform=entry.correspondent,
            )


def skip_request_numbers(restoring: Restoring) -> None:
    issued: dict[tuple[str, int], int] = {}
    for newer, request in restoring.compare(AccessRequest):
        key = newer.utility, newer.year
        issued[key] = max(issued.get(key, 0), newer.number)
        if request is None or request.answered_at != newer.answered_at:
            number, requester = f"{newer.year}/{newer.number}", f"{newer.requester} {newer.contact}"
            restoring.report(newer.utility, "access_request", number, inform=requester.strip())
    for utility in restoring.utilities:
        for year in restoring.years:
            last = access_requests.take_number(restoring.work.session, utility, year) - 1
            last = max(last, issued.get((utility, year), 0)) + restoring.margin(REQUESTS_PER_DAY)
            restoring.set_floor(access_requests.series(utility, year), last)
