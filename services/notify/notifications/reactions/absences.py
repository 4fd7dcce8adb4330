"""Notify the stand-ins of absent approvers."""

from __future__ import annotations

from services.cases.contract.events.absences import StandInBegan
from services.chassis.db.work import Work
from services.chassis.i18n import last_day, show_date
from services.notify.delivery import capacities, enqueue, links


def on_stand_in_began(event: StandInBegan, work: Work) -> None:
    """Notify a stand-in of whom they cover, until when, and how many proposals are waiting."""
    enqueue.queue_message(
        work,
        "stand_in_began",
        [capacities.in_role(event.stand_in.person_id, "approver")],
        lambda language: {
            "absent": event.name,
            "day": show_date(last_day(event.ends_at), language),
            "count": str(event.waiting),
            "link": links.operator("/?vis=godkjenning"),
        },
    )
