"""CSV export of a case list."""

from __future__ import annotations

from collections.abc import AsyncIterator, Sequence
from datetime import datetime, time

from gateway.platform.formats.spreadsheet import BOM, lines, local
from gateway.platform.session import Caller
from gateway.platform.texts import texts
from services.cases.contract.operations.reports import GetCaseTimings
from services.cases.contract.types.case import CaseRow
from services.cases.contract.types.reports import CaseTiming
from services.chassis.clock import OSLO
from services.chassis.i18n import last_day

COLUMNS = (
    "number",
    "type",
    "title",
    "status",
    "waiting_on",
    "place",
    "firm",
    "orgnr",
    "zone",
    "caseworker",
    "submitted",
    "expected",
    "due",
    "changed",
    "decided",
    "closed",
    "handling_days",
    "utility_days",
    "firm_days",
    "within_deadline",
    "charged",
    "customer",
    "own_reference",
)
FALLBACK = "fordeling"
"""The code of the queue for cases that match no zone. It has no zone name."""


async def stream_cases_csv(
    caller: Caller, pages: AsyncIterator[Sequence[CaseRow]]
) -> AsyncIterator[bytes]:
    """Yield the CSV header and rows, fetching each page only when the client has read the last."""
    say = texts().bound(caller.language)
    yield (BOM + lines([[say(f"csv.{column}") for column in COLUMNS]])).encode()
    async for rows in pages:
        timings = await caller.call(GetCaseTimings(case_ids=[row.case_id for row in rows]))
        yield lines(
            _cells(row, caller)
            + _timing(timings.items.get(row.case_id, CaseTiming()), caller)
            + [row.customer, row.own_reference]
            for row in rows
        ).encode()


def _cells(row: CaseRow, caller: Caller) -> list[str]:
    say = texts().bound(caller.language)
    turn = "staff" if caller.portal == "operator" else "short"
    return [
        row.number or "",
        row.type_title[caller.language],
        row.title,
        say(f"status.{row.status}"),
        say(f"waiting_on.{turn}.{row.waiting_on}") if row.waiting_on != "nobody" else "",
        row.place,
        row.applicant.name,
        row.firm.orgnr,
        row.zone_name or (say("zones.by_hand") if row.zone == FALLBACK else row.zone or ""),
        row.caseworker.name if row.caseworker else "",
        local(row.submitted_at),
        _deadline(row.expected_by),
        _deadline(row.due_at if row.waiting_on == "firm" else row.expected_by),
        local(row.updated_at),
    ]


def _timing(timing: CaseTiming, caller: Caller) -> list[str]:
    say = texts().bound(caller.language)
    total = None if timing.utility_days is None else timing.utility_days + (timing.firm_days or 0)
    values = (timing.decided_on, timing.closed_on, total, timing.utility_days, timing.firm_days)
    in_time = {True: say("answer.yes"), False: say("answer.no"), None: ""}
    return [
        *("" if value is None else str(value) for value in values),
        in_time[timing.within_deadline],
        f"{timing.charged_ore / 100:.2f}".replace(".", ",") if timing.charged_ore else "",
    ]


def _deadline(instant: datetime | None) -> str:
    """Format a deadline as the pages do: a midnight deadline is shown as the preceding day."""
    if instant is None or instant.astimezone(OSLO).time() != time():
        return local(instant)
    return last_day(instant).isoformat()
