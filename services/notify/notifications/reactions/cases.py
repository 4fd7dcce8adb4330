"""Handle case events: update the case read model and send notifications."""

from __future__ import annotations

from collections import defaultdict
from typing import Any

from services.cases.contract.events import (
    completion,
    decisions,
    duties,
    firms_on_case,
    life,
    orders,
    parties,
    urgent_work,
    waiting,
)
from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.events.mail_answers import MailAnswerSettled
from services.chassis.db.work import Work
from services.chassis.i18n import Language
from services.notify.delivery import enqueue, links
from services.notify.delivery.inbound import receipts
from services.notify.delivery.messages.case_words import Words
from services.notify.delivery.messages.catalogue import NO_NUMBER, in_language, message
from services.notify.delivery.store import deliveries
from services.notify.directory import store as contacts
from services.notify.directory.model import CaseParty
from services.notify.incidents.urgent_work import (
    link_to_incident,
    ring_for_order,
    tell_of_documentation,
)
from services.notify.notifications.case_events import NEWS, STAFF, News
from services.notify.notifications.work_events import WORK_NEWS, zone

_NEWS_OF: defaultdict[type[CaseEvent], list[News[Any]]] = defaultdict(list)
for _news in (*NEWS, *WORK_NEWS):
    _NEWS_OF[_news.event].append(_news)
UNTOLD = (
    completion.FileTakenBack,
    decisions.ProposalTakenBack,
    duties.DutyAnswered,
    life.CaseCreated,
    waiting.WorkStarted,
    firms_on_case.ContactChanged,
    parties.FirmReplaced,
)
"""Case events that only update the read model and cause no notification."""
EVENTS: tuple[type[CaseEvent], ...] = (*UNTOLD, *_NEWS_OF)


def on_case_event(event: CaseEvent, work: Work) -> None:
    """Update the case's parties and status, link urgent work to incidents, and queue
    notifications.
    """
    contacts.upsert(
        work.session,
        CaseParty,
        {
            "case_id": event.case_id,
            "utility": work.actor.utility,
            "revision": event.revision,
            "number": event.number,
            "type_title": event.type_title,
            "place": event.place,
            "firm_id": event.firm.firm_id,
            "contact_id": event.contact.person_id if event.contact else None,
            "caseworker_id": event.caseworker.person_id if event.caseworker else None,
            "status": event.status,
        },
    )
    if isinstance(event, orders.OrderPlaced) and event.order.urgent:
        ring_for_order(work, event)
    if isinstance(event, orders.UrgentOrderRegistered | urgent_work.ApplicationOwed):
        link_to_incident(work, event)
    for news in _NEWS_OF.get(type(event), ()):
        if news.when(event):
            _tell(news, event, work)


def on_documentation_owed(event: urgent_work.DocumentationOwed, work: Work) -> None:
    """Notify a firm of the documentation to retain for a case that another firm will create."""
    tell_of_documentation(work, event)


def on_mail_answer_settled(event: MailAnswerSettled, work: Work) -> None:
    """Notify the sender of a reply that it was added to the case, or where to write instead."""
    mail = deliveries.lock(work.session, event.delivery_id)
    if mail is None:
        return
    if event.taken:
        receipts.tell_taken(work, mail, event)
    else:
        receipts.tell_unread(work, mail)


def _about(event: CaseEvent, *, to_staff: bool) -> str:
    """Return the path of the order or case page that the notification links to."""
    applies = isinstance(event, orders.UrgentOrderRegistered) and not to_staff
    if isinstance(event, orders.OrderEvent) and not applies:
        return f"/bestillinger/{event.order.order_id}"
    return f"/saker/{event.case_id}"


def _tell(news: News[Any], event: CaseEvent, work: Work) -> None:
    """Queue one notification, with a link to the portal that its recipients use."""
    to_staff = news.to in (*STAFF, zone)
    page = links.operator if to_staff else links.contractor
    named = message(news.message).values

    def values(language: Language) -> Words:
        common = {
            "number": event.number or NO_NUMBER,
            "type": in_language(event.type_title, language),
            "place": event.place or NO_NUMBER,
            "firm": event.firm.name,
            "link": page(_about(event, to_staff=to_staff)),
        }
        own: Words = news.values(event, language)
        return {**{name: common[name] for name in named if name in common}, **own}

    enqueue.tell(
        work,
        news.message,
        news.to(work, event),
        values,
        about=f"{enqueue.event_id(work)}:staff" if to_staff else "",
        case_id=event.case_id,
        while_status=news.while_status(event) if news.while_status else None,
    )
