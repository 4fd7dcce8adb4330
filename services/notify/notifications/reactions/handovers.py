"""Send one notification per caseworker when many cases are reassigned at once."""

from __future__ import annotations

from services.cases.contract.events.handovers import CasesHandedOver
from services.chassis.db.work import Work
from services.notify.delivery import capacities, enqueue, links


def on_cases_handed_over(event: CasesHandedOver, work: Work) -> None:
    """Notify the caseworkers who gained or lost cases, except the one who made the change."""
    knows, receiver = event.given_by.person_id, event.given_to
    if receiver and receiver.person_id != knows:
        _notify(work, event, "cases_given", receiver.person_id, event.count)
    for person_id, count in event.taken_from.items():
        if person_id != knows:
            _notify(work, event, "cases_taken", person_id, count)


def _notify(work: Work, event: CasesHandedOver, message: str, person_id: str, count: int) -> None:
    link = links.operator("/?vis=mine" if message == "cases_given" else "/?vis=alle")
    values = {"by": event.given_by.name, "count": str(count), "link": link}
    to = capacities.in_role(person_id, "caseworker")
    enqueue.queue_message(work, message, [to], lambda _: values)
