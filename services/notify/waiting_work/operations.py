"""Counts the work that waits in notify, and names the open incidents."""

from __future__ import annotations

from services.chassis.db import waiting_work
from services.chassis.db.work import Work, autocommit
from services.chassis.messages.waiting_work import MAX_ITEMS, WorkItem
from services.notify.contract.operations.on_call import GetOnCall
from services.notify.contract.operations.waiting_work import GetWaitingWork, WaitingWorkOnCall
from services.notify.incidents.store import incident_list
from services.notify.incidents.views import view
from services.notify.on_call.operations.phones import get_on_call
from services.notify.waiting_work.store import KINDS, ON_DUTY


@autocommit
def get_waiting_work(request: GetWaitingWork, work: Work) -> WaitingWorkOnCall:
    counts = waiting_work.count(work, KINDS)
    if not (request.with_items and work.actor.has(*ON_DUTY)):
        return WaitingWorkOnCall(counts=counts)
    rows = incident_list.for_utility(work.session, work.actor.utility, open_only=True)
    incidents = [
        WorkItem(
            key=x.reference,
            number=x.reference,
            place=x.place,
            at=x.reported_at,
            state=x.state,
            severity=x.severity,
        )
        for x in map(view, rows[:MAX_ITEMS])
    ]
    return WaitingWorkOnCall(
        counts=counts, items={"incidents": incidents}, on_call=get_on_call(GetOnCall(), work)
    )
