"""One search in every service that has something the caller may read."""

from __future__ import annotations

import asyncio
from collections.abc import Collection
from dataclasses import dataclass, field

from pydantic import BaseModel

from gateway.platform.modules import is_served
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from services.cases.contract.case_numbers import full_number
from services.cases.contract.operations.search import LoadSearch
from services.cases.contract.types.search import SearchContent
from services.chassis.messages import Query
from services.documents.contract.archive import ARCHIVE_NUMBER, ArchivedCase
from services.documents.contract.operations.archive import FindArchivedCases
from services.identity.contract.operations.firms import ListFirms
from services.identity.contract.types.firms import FirmPage
from services.notify.contract.operations.incidents import SearchIncidents
from services.notify.contract.references import is_reference
from services.notify.contract.types.incident_search import FoundIncident

SHOWN = 5
"""Hits shown of each kind. One more is requested, to know whether there are more."""
MAX_WAIT = 5.0
"""Seconds that the page waits for a service before it shows that service's kinds as unavailable."""
_PAGES = {
    "cases": "/",
    "properties": "/eiendommer",
    "meters": "/malere",
    "orders": "/bestillinger",
    "firms": "/foretak",
    "incidents": "/hendelser",
}
"""The kinds of hit, each with the page that closes when its module is off."""
KINDS = (*_PAGES, "archive")
"""An `archive` hit is a case that is found by its number in the archive."""


@dataclass
class Results:
    """The hits for `q`. A kind that was not searched, or is unavailable, has none."""

    q: str
    searched: list[str] = field(default_factory=list)
    unavailable: list[str] = field(default_factory=list)
    content: SearchContent | None = None
    archived: list[ArchivedCase] = field(default_factory=list)
    firms: FirmPage | None = None
    incidents: list[FoundIncident] = field(default_factory=list)

    @property
    def exact(self) -> str | None:
        """The page of the only case, order or incident that has `q` as its number."""
        pages = {f"/saker/{x.case_id}" for x in self.archived}
        if is_reference(self.q.upper()):
            pages |= {f"/hendelser/{x.reference}" for x in self.incidents}
        if found := self.content:
            numbers = self.q, full_number(self.q), full_number(self.q, "B")
            pages |= {f"/saker/{x.case_id}" for x in found.cases.items if x.number in numbers}
            pages |= {f"/bestillinger/{x.order_id}" for x in found.orders if x.number in numbers}
        return pages.pop() if len(pages) == 1 else None


async def search(caller: Caller, q: str, modules_off: Collection[str]) -> Results:
    """Send each service at most one query. Never raises for a service that is unavailable."""
    results, limit = Results(q), SHOWN + 1
    served = [kind for kind, path in _PAGES.items() if is_served(path, modules_off)]

    async def ask[Answer: BaseModel](request: Query[Answer], *kinds: str) -> Answer | None:
        if not (kinds and caller.may_send(request)):
            return None
        answer = await or_none(caller.call(request), within=MAX_WAIT)
        (results.unavailable if answer is None else results.searched).extend(kinds)
        return answer

    def among(*kinds: str) -> list[str]:
        return [kind for kind in kinds if kind in served]

    load = LoadSearch(
        q=q, limit=limit, with_meters="meters" in served, with_orders="orders" in served
    )
    number = q if ARCHIVE_NUMBER.fullmatch(q) and caller.may_send(load) else ""
    results.content, results.firms, incidents, archived = await asyncio.gather(
        ask(load, *among("cases", "properties", "meters", "orders")),
        ask(ListFirms(q=q, limit=limit), *among("firms")),
        ask(SearchIncidents(q=q, limit=limit), *among("incidents")),
        ask(FindArchivedCases(archive_number=number), *(["archive"] if number else [])),
    )
    results.incidents = incidents.items if incidents else []
    results.archived = archived.items if archived else []
    for kinds in (results.searched, results.unavailable):
        kinds.sort(key=KINDS.index)
    return results
