"""Notify staff of requests for an opinion and of the answers."""

from __future__ import annotations

from services.cases.contract.events.opinions import (
    OpinionAnswered,
    OpinionEvent,
    OpinionOverdue,
    OpinionRequested,
    OpinionRequestWithdrawn,
)
from services.cases.contract.readers import OPINION_GIVERS
from services.chassis.db.work import Work
from services.chassis.i18n import Language, show_date
from services.notify.delivery import capacities, enqueue, links
from services.notify.delivery.capacities import Capacity
from services.notify.delivery.messages.catalogue import NO_NUMBER, in_language, message
from services.notify.delivery.recipients import Recipient

MESSAGES: dict[type[OpinionEvent], str] = {
    OpinionRequested: "opinion_requested",
    OpinionOverdue: "opinion_overdue",
    OpinionRequestWithdrawn: "opinion_request_withdrawn",
    OpinionAnswered: "opinion_answered",
}


def on_opinion_event(event: OpinionEvent, work: Work) -> None:
    """Mail the event's recipients, once per address. Raises RecipientUnknown."""
    key = MESSAGES[type(event)]
    by = event.answered_by if isinstance(event, OpinionAnswered) else event.asked_by
    recipients: list[Capacity | Recipient] = [
        capacities.on_case(each, event.case_id, *OPINION_GIVERS)
        if isinstance(event, OpinionAnswered)
        else capacities.in_role(each, *OPINION_GIVERS)
        for each in event.recipient_ids
    ]
    if event.mailbox:
        recipients.append(Recipient(f"unit:{event.mailbox}", "nb", event.mailbox))

    def values(language: Language) -> dict[str, str]:
        known = {
            "number": event.number or NO_NUMBER,
            "type": in_language(event.type_title, language),
            "place": event.place or NO_NUMBER,
            "unit": event.unit_name,
            "by": by.name,
            "question": event.question,
            "day": show_date(event.due_on, language),
            "link": links.operator(f"/saker/{event.case_id}#uttalelser"),
        }
        return {name: known[name] for name in message(key).values}

    enqueue.queue_message(work, key, recipients, values, case_id=event.case_id)
