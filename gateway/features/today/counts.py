"""The counts beside the entries of the staff menu."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable

from pydantic import BaseModel

from gateway.platform.last_known import MAX_WAIT
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from gateway.ui.agenda import in_pairs
from services.cases.contract.operations.opinions import CountWaitingOpinions
from services.cases.contract.operations.orders import ListOrders
from services.cases.contract.operations.queue import GetQueueCounts
from services.cases.contract.readers import OPINION_GIVERS
from services.documents.contract.operations import ListJournal
from services.documents.contract.operations.posting import CountWaitingDocuments
from services.identity.contract.operations.firms import ListFirms
from services.notify.contract.operations.incidents import ListIncidents
from services.notify.contract.operations.issues import ListIssues

MAX_COUNT = 100
"""Counts that are taken from a page of a list stop here."""
Counts = dict[str, int]


class MenuCounts(BaseModel):
    """How much waits for the caller. A count is null if the caller's roles do not act on it, or if
    its service is unavailable. Only cases, opinions and incidents are counted beyond 100.
    """

    cases: int | None = None
    documentation: int | None = None
    opinions: int | None = None
    orders: int | None = None
    incidents: int | None = None
    firms: int | None = None
    journal: int | None = None
    access_requests: int | None = None
    problem_reports: int | None = None


async def _cases(caller: Caller) -> Counts:
    found = await caller.call(GetQueueCounts())
    counts = {"documentation": found.unchecked_documentation}
    if caller.actor.has("caseworker", "approver"):
        counts["cases"] = found.my_turn
    return counts


async def _opinions(caller: Caller) -> Counts:
    return {"opinions": (await caller.call(CountWaitingOpinions())).to_answer}


async def _orders(caller: Caller) -> Counts:
    found = await caller.call(ListOrders(status=["sent", "postponed"], limit=MAX_COUNT))
    return {"orders": len(in_pairs(found.items))}


async def _incidents(caller: Caller) -> Counts:
    return {"incidents": len((await caller.call(ListIncidents(open_only=True))).items)}


async def _firms(caller: Caller) -> Counts:
    return {"firms": len((await caller.call(ListFirms(status="waiting", limit=MAX_COUNT))).items)}


async def _journal(caller: Caller) -> Counts:
    found = await caller.call(ListJournal(view="follow_up", limit=MAX_COUNT))
    return {"journal": len(found.items)}


async def _access_requests(caller: Caller) -> Counts:
    return {"access_requests": (await caller.call(CountWaitingDocuments())).access_requests}


async def _problem_reports(caller: Caller) -> Counts:
    found = await caller.call(ListIssues(limit=MAX_COUNT))
    return {"problem_reports": sum(each.state == "new" for each in found.items)}


_SOURCES: tuple[tuple[Callable[[Caller], Awaitable[Counts]], tuple[str, ...]], ...] = (
    (_cases, ("caseworker", "approver", "zone_operator")),
    (_opinions, OPINION_GIVERS),
    (_orders, ("zone_operator", "duty_officer")),
    (_incidents, ("duty_officer", "administrator")),
    (_firms, ("firm_registrar",)),
    (_journal, ("archivist",)),
    (_access_requests, ("archivist",)),
    (_problem_reports, ("administrator",)),
)


async def menu_counts(caller: Caller) -> MenuCounts:
    """Return the counts for the caller's roles. Waits at most a second, and never raises."""
    sources = [count for count, roles in _SOURCES if caller.actor.has(*roles)]
    replies = await asyncio.gather(*(or_none(count(caller), within=MAX_WAIT) for count in sources))
    return MenuCounts(**{name: n for reply in replies for name, n in (reply or {}).items()})
