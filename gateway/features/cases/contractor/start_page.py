"""A firm's start page ("I dag"): one list of its cases, the most urgent first."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any

from fastapi import Request, Response

from gateway.platform.session import Caller
from gateway.ui.agenda import without_cancelled
from gateway.ui.page import fragment, page
from services.cases.contract.operations.pages import LoadStartPage
from services.cases.contract.types.calendar import CalendarEntry
from services.cases.contract.types.case import CaseRow
from services.cases.contract.types.pages import StartPageContent
from services.chassis import clock
from services.chassis.norway import end_of_day

MAX_ROWS = 5
"""The length of the list, unless more cases than that have a visit today or the water off."""


@dataclass
class Job:
    """A case on the start page, with today's calendar entries. One of the two may be missing."""

    case: CaseRow | None = None
    entries: list[CalendarEntry] = field(default_factory=list)
    is_water_off: bool = False

    @property
    def is_always_shown(self) -> bool:
        return self.is_water_off or any(map(_is_pending_visit, self.entries))

    @property
    def needs_firm(self) -> bool:
        """Whether the firm has a task other than the work itself."""
        return self.is_water_off or bool(self.case and set(self.case.tasks) - {"work"})

    @property
    def href(self) -> str:
        """The page of its only visit or obligation, unless the case has a task too."""
        if self.case and (self.needs_firm or len(self.entries) != 1):
            return f"/saker/{self.case.case_id}"
        entry = self.entries[0]
        if entry.kind == "order" and len(self.entries) == 1:
            return f"/bestillinger/{entry.entry_id}"
        duty = f"/plikter/{entry.entry_id}" if entry.kind == "duty" else ""
        return f"/saker/{entry.case.case_id}{duty}"


async def show_start(request: Request, caller: Caller) -> Response:
    """Show the start page, or for a live update only the part that changes with the cases."""
    values = _values(await caller.call(LoadStartPage()))
    if request.headers.get("hx-request"):
        return fragment(request, caller, "contractor/parts/start.html", **values)
    return await page(request, caller, "contractor/start.html", is_start=True, **values)


def jobs_of(content: StartPageContent) -> list[Job]:
    """Return each case once: water off, visits, what is due by today, other tasks, work, news."""
    entries, tonight = without_cancelled(content.today), end_of_day(clock.today())
    tasks, recent = content.overview.next, [*content.latest, *content.shared]
    in_order: list[CaseRow | CalendarEntry] = [
        *(each for each in entries if _is_pending_visit(each)),
        *(each for each in tasks if each.due_at and each.due_at <= tonight),
        *(each for each in entries if each.kind != "order"),
        *tasks,
        *(each for each in entries if each.kind == "order" and not _is_pending_visit(each)),
        *content.started,
        *sorted(recent, key=lambda each: not each.news),
    ]
    jobs = {each.case_id: Job(each, is_water_off=True) for each in content.water_off}
    for each in in_order:
        if isinstance(each, CaseRow):
            jobs.setdefault(each.case_id, Job()).case = each
        else:
            jobs.setdefault(each.case.case_id, Job()).entries.append(each)
    return [job for at, job in enumerate(jobs.values()) if at < MAX_ROWS or job.is_always_shown]


def _is_pending_visit(entry: CalendarEntry) -> bool:
    return entry.kind == "order" and entry.status != "done"


def _values(content: StartPageContent) -> dict[str, Any]:
    waiting = [each for each in content.requests if each.state == "waiting"]
    return {
        "jobs": jobs_of(content),
        "overview": content.overview,
        "only_duty": content.only_duty,
        "has_requests": bool(content.requests),
        "requests_to_answer": sum(x.kind == "takeover" and bool(x.case_id) for x in waiting),
        "usual_types": content.usual_types.items,
    }
