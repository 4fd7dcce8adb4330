"""Counts the work that waits in cases, and names the next cases and today's jobs."""

from __future__ import annotations

from services.cases.case.rows import case_row
from services.cases.case_rules.views import count_faulty
from services.cases.catalogue.orders import order_kinds
from services.cases.contract.operations.meters import EDITOR_ROLES
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.operations.waiting_work import GetWaitingWork
from services.cases.contract.readers import OPINION_GIVERS
from services.cases.meters import store as meters
from services.cases.opinions import store as opinions
from services.cases.search.store import queue_counts
from services.cases.store import orders, search
from services.chassis.db import waiting_work
from services.chassis.db.work import Work, autocommit
from services.chassis.messages.waiting_work import MAX_ITEMS, WaitingWork, WorkItem

_CASEWORK, _FIELD = ("caseworker", "approver"), ("zone_operator", "duty_officer")
_KINDS: waiting_work.Kinds = {
    "jobs": (["zone_operator"], orders.select_due),
    "orders": (_FIELD, orders.select_unanswered),
    "water_off": (_FIELD, orders.select_left_off),
    "opinions": (OPINION_GIVERS, lambda work: opinions.select_to_answer(work.actor)),
    "asked_opinions": (_CASEWORK, lambda work: opinions.select_requested(work.actor)),
    "meters": (EDITOR_ROLES, lambda work: meters.select_to_check(work.actor.utility)),
}
_FROM_QUEUE = {
    "cases": (_CASEWORK, "my_turn"),
    "documentation": ((*_CASEWORK, "zone_operator"), "unchecked_documentation"),
    "unanswered": (_CASEWORK, "unanswered_letters"),
    "duties": (_CASEWORK, "overdue_duties"),
    "time_requests": (_CASEWORK, "time_requests"),
    "appeals": (_CASEWORK, "unlinked_appeals"),
    "unassigned": (("approver", "administrator"), "unassigned"),
    "without_zone": ((*_CASEWORK, "zone_operator"), "without_zone"),
}
"""The kinds that the queue counts: the roles that do each, and its field of `QueueCounts`."""
_NEXT_CASES = ListCases(my_turn=True, sort="due", limit=MAX_ITEMS)


@autocommit
def get_waiting_work(request: GetWaitingWork, work: Work) -> WaitingWork:
    counts = waiting_work.count(work, _KINDS)
    if own := {x: field for x, (roles, field) in _FROM_QUEUE.items() if work.actor.has(*roles)}:
        queue = queue_counts.count(work)
        counts |= {kind: getattr(queue, field) for kind, field in own.items()}
    if work.actor.has("administrator"):
        counts["rules"] = count_faulty(work)
    named = {"cases": _next_cases, "jobs": _jobs} if request.with_items else {}
    items = {kind: read(work) for kind, read in named.items() if counts.get(kind)}
    return WaitingWork(counts=counts, items=items)


def _next_cases(work: Work) -> list[WorkItem]:
    return [
        WorkItem(
            key=x.case_id, number=x.number or "", title=x.type_title, place=x.place, at=x.queue_due
        )
        for x in map(case_row, search.page(work, _NEXT_CASES)[0])
    ]


def _jobs(work: Work) -> list[WorkItem]:
    return [
        WorkItem(key=key, number=number, title=order_kinds()[kind].label, place=place, at=at)
        for key, number, kind, place, at in work.session.execute(
            orders.select_due(work).limit(MAX_ITEMS)
        )
    ]
