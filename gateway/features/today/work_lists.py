"""The kinds of work that the services report, in order of urgency, and the page that lists each."""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import Collection
from dataclasses import dataclass
from typing import Any, Literal

from gateway.platform.modules import is_served
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from services.cases.contract.operations import waiting_work as cases
from services.chassis.messages import Query
from services.chassis.messages.waiting_work import WaitingWork, WorkItem
from services.documents.contract.operations import waiting_work as documents
from services.identity.contract.operations import waiting_work as identity
from services.notify.contract.operations import waiting_work as notify
from services.notify.contract.types.on_call import OnCallNow

Section = Literal["first", "other", "overview"]
"""Where the start page shows a list. One in `overview` asks for no action, and is not counted."""


@dataclass(frozen=True)
class WorkList:
    """A kind of work."""

    kind: str
    title: str
    """A translation key."""
    href: str
    section: Section = "other"
    item_href: str = ""
    """The address of an item, without its key."""


WORK_LISTS = (
    WorkList("incidents", "today.incidents", "/hendelser", "first", "/hendelser/"),
    WorkList("restores", "restores.waiting", "/gjenoppretting", "first"),
    WorkList("left_off", "today.left_off", "/hendelser", "first"),
    WorkList("water_off", "today.water_off", "/bestillinger", "first"),
    WorkList("jobs", "day.title", "/dagens-jobber", "first", "/bestillinger/"),
    WorkList("cases", "today.cases", "/?vis=min-tur", "first", "/saker/"),
    WorkList("notices", "today.notices", "/driftsmeldinger"),
    WorkList("orders", "today.orders", "/bestillinger"),
    WorkList("firms", "today.firms", "/foretak"),
    WorkList("documentation", "today.documentation", "/dokumentasjon"),
    WorkList("opinions", "today.opinions", "/uttalelser"),
    WorkList("letters", "posting.title", "/brev-til-post"),
    WorkList("access_requests", "access.title", "/innsyn"),
    WorkList("appeals", "unlinked.title", "/klager-uten-vedtak"),
    WorkList("time_requests", "requests.staff_title", "/mer-tid"),
    WorkList("unanswered", "unanswered.title", "/ubesvarte"),
    WorkList("duties", "duties.overdue", "/plikter"),
    WorkList("meters", "today.meters", "/malere"),
    WorkList("qualifications", "today.qualifications", "/kompetanse"),
    WorkList("journal", "today.follow_up", "/journal?vis=oppfolging"),
    WorkList("unfiled", "archive.to_resolve", "/arkiv"),
    WorkList("remarks", "today.remarks", "/fagdager"),
    WorkList("rules", "case_rules.to_fix", "/regler"),
    WorkList("problem_reports", "today.problem_reports", "/feilmeldinger"),
    WorkList("parked", "running.parked", "/drift#parkert"),
    WorkList("unassigned", "today.unassigned", "/?vis=ufordelte", "overview"),
    WorkList("without_zone", "today.without_zone", "/?vis=fordeling", "overview"),
    WorkList("asked_opinions", "today.asked_opinions", "/uttalelser", "overview"),
    WorkList("deliveries", "today.deliveries", "/drift?vis=feilet#meldinger", "overview"),
    WorkList("warned_firms", "today.warned_firms", "/foretak?warned=1", "overview"),
    WorkList("shieldings", "today.shielding", "/journal?vis=skjerming", "overview"),
    WorkList("new_entries", "today.journal", "/journal", "overview"),
    WorkList("news", "today.news", "/nyheter", "overview"),
    WorkList("seminars", "today.seminar_drafts", "/fagdager", "overview"),
    WorkList("searches", "today.searches", "/hjelpesider#sporsmal", "overview"),
)


@dataclass(frozen=True)
class Waiting:
    """What waits for one user."""

    counts: dict[str, int]
    """By kind, for the kinds that the user's roles do, in the modules that are on."""
    items: dict[str, list[WorkItem]]
    on_call: OnCallNow | None
    is_complete: bool
    """Whether every service has answered."""

    def lists(self, *sections: Section) -> list[WorkList]:
        """Return the lists in these sections that are not empty."""
        return [x for x in WORK_LISTS if x.section in sections and self.counts.get(x.kind)]

    @property
    def total(self) -> int:
        return sum(self.counts[each.kind] for each in self.lists("first", "other"))


async def load_waiting(
    caller: Caller, modules_off: Collection[str], *, within: float, with_items: bool = False
) -> Waiting:
    """Ask each service that has work for the caller's roles once. Never raises.

    `within` is the longest wait in seconds.
    """
    requests: list[Query[Any]] = [
        cases.GetWaitingWork(with_items=with_items),
        documents.GetWaitingWork(),
        identity.GetWaitingWork(),
        notify.GetWaitingWork(with_items=with_items),
    ]
    calls = [or_none(caller.call(x), within=within) for x in requests if caller.may_send(x)]
    replies: list[WaitingWork] = [each for each in await asyncio.gather(*calls) if each]
    duty = next((x for x in replies if isinstance(x, notify.WaitingWorkOnCall)), None)
    counts = Counter[str]()
    for reply in replies:
        counts.update(reply.counts)
    served = (x.kind for x in WORK_LISTS if is_served(x.href, modules_off))
    return Waiting(
        counts={kind: counts[kind] for kind in served if kind in counts},
        items={kind: items for reply in replies for kind, items in reply.items.items()},
        on_call=duty.on_call if duty and "duty_centre" not in modules_off else None,
        is_complete=len(replies) == len(calls),
    )
