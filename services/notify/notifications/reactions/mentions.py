"""Notify staff members whom a colleague mentions in an internal note."""

from __future__ import annotations

from services.cases.contract.events.dialogue import ColleaguesMentioned
from services.cases.contract.readers import STAFF_READERS
from services.chassis.db.work import Work
from services.chassis.i18n import Language
from services.notify.delivery import capacities, enqueue, links
from services.notify.delivery.messages.catalogue import NO_NUMBER, in_language


def on_colleagues_mentioned(event: ColleaguesMentioned, work: Work) -> None:
    """Mail a link to the note. Its text stays in the portal."""

    def values(language: Language) -> dict[str, str]:
        return {
            "number": event.number or NO_NUMBER,
            "type": in_language(event.type_title, language),
            "place": event.place or NO_NUMBER,
            "by": event.by.name,
            "link": links.operator(f"/saker/{event.case_id}#meldinger-tittel"),
        }

    recipients = [capacities.in_role(each.person_id, *STAFF_READERS) for each in event.mentioned]
    enqueue.queue_message(work, "colleague_mentioned", recipients, values, case_id=event.case_id)
