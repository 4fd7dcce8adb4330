"""Handle case events: update the case read model and send notifications."""

from __future__ import annotations

from collections import defaultdict
from typing import Any

from sqlalchemy import update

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
from services.cases.contract.events.journal import CaseDisposed, ShieldingChanged
from services.cases.contract.events.life import CaseRestored
from services.cases.contract.events.mail_answers import MailAnswerSettled
from services.cases.contract.events.owners import OwnerLinkIssued, RepairLetterOrdered
from services.chassis.db.work import Work
from services.chassis.i18n import Language
from services.notify.delivery import enqueue, links
from services.notify.delivery.inbound import receipts
from services.notify.delivery.messages.case_values import Words
from services.notify.delivery.messages.catalogue import NO_NUMBER, in_language, message, word
from services.notify.delivery.model.deliveries import Delivery
from services.notify.delivery.store import deliveries
from services.notify.directory import store as contacts
from services.notify.directory.model import CaseParty
from services.notify.incidents.urgent_work import (
    link_to_incident,
    notify_documentation_owed,
    page_for_order,
)
from services.notify.notifications.case_events import (
    NOTIFICATIONS,
    STAFF,
    Notification,
    contact,
    firm,
    without_quotations,
)
from services.notify.notifications.completion_events import COMPLETION_NOTIFICATIONS
from services.notify.notifications.effect_events import EFFECT_NOTIFICATIONS
from services.notify.notifications.order_events import ORDER_NOTIFICATIONS, orderer, zone
from services.notify.notifications.owner_events import OWNER_NOTIFICATIONS, send_owner_link
from services.notify.notifications.request_events import REQUEST_NOTIFICATIONS
from services.notify.privacy.personal_data import UNDER_WAY
from services.notify.publishing.order_facts import follow_order

_NOTIFICATIONS_BY_EVENT: defaultdict[type[CaseEvent], list[Notification[Any]]] = defaultdict(list)
_ALL: tuple[Notification[Any], ...] = (
    *NOTIFICATIONS,
    *COMPLETION_NOTIFICATIONS,
    *EFFECT_NOTIFICATIONS,
    *ORDER_NOTIFICATIONS,
    *REQUEST_NOTIFICATIONS,
    *OWNER_NOTIFICATIONS,
)
for _notification in _ALL:
    _NOTIFICATIONS_BY_EVENT[_notification.event].append(_notification)
SILENT_EVENTS = (
    completion.FileTakenBack,
    decisions.ProposalTakenBack,
    duties.DutyAnswered,
    CaseRestored,
    ShieldingChanged,
    RepairLetterOrdered,
    life.CaseCreated,
    waiting.WorkStarted,
    firms_on_case.ContactChanged,
    firms_on_case.OwnReferenceChanged,
    parties.FirmReplaced,
)
"""Case events that only update the read model and cause no notification."""
EVENTS: tuple[type[CaseEvent], ...] = (*SILENT_EVENTS, OwnerLinkIssued, *_NOTIFICATIONS_BY_EVENT)


def on_case_event(event: CaseEvent, work: Work) -> None:
    """Update the case's parties and status, link urgent work to incidents, and queue
    notifications.
    """
    is_newest = contacts.upsert(
        work.session,
        CaseParty,
        {
            "case_id": event.case_id,
            "utility": work.actor.utility,
            "revision": event.revision,
            "number": event.number,
            "type_title": event.type_title,
            "place": event.place,
            "customer": event.customer,
            "own_reference": event.own_reference,
            "firm_id": event.firm.firm_id,
            "contact_id": event.contact.person_id if event.contact else None,
            "caseworker_id": event.caseworker.person_id if event.caseworker else None,
            "status": event.status,
        },
    )
    if not is_newest and contacts.case_party(work.session, event.case_id) is None:
        return  # the case has been disposed of
    if isinstance(event, orders.OrderPlaced) and event.order.urgent:
        page_for_order(work, event)
    if isinstance(event, orders.UrgentOrderRegistered | urgent_work.ApplicationOwed):
        link_to_incident(work, event)
    if isinstance(event, orders.OrderEvent):
        follow_order(work, event)
    if isinstance(event, OwnerLinkIssued):
        send_owner_link(work, event)
    for notification in _NOTIFICATIONS_BY_EVENT.get(type(event), ()):
        if notification.when(event):
            _notify(notification, event, work)


def on_case_disposed(event: CaseDisposed, work: Work) -> None:
    """Delete the copy of a disposed case, and the content of the messages about it."""
    session, about = work.session, Delivery.case_id == event.case_id
    contacts.erase_case(session, work.actor.utility, event.case_id)
    session.execute(
        update(Delivery)
        .where(about, Delivery.state.in_(UNDER_WAY))
        .values(state="expired", execute_after=None, updated_at=work.now)
    )
    session.execute(update(Delivery).where(about).values(recipient="", values={}))


def on_documentation_owed(event: urgent_work.DocumentationOwed, work: Work) -> None:
    """Notify a firm of the documentation to retain for a case that another firm will create."""
    notify_documentation_owed(work, event)


def on_mail_answer_settled(event: MailAnswerSettled, work: Work) -> None:
    """Notify the sender of a reply that it was added to the case, or where to write instead."""
    mail = deliveries.lock(work.session, event.delivery_id)
    if mail is None:
        return
    if event.taken:
        receipts.notify_accepted(work, mail, event)
    else:
        receipts.notify_unread(work, mail)


def _about(event: CaseEvent, *, to_staff: bool) -> str:
    """Return the path of the order or case page that the notification links to."""
    applies = isinstance(event, orders.UrgentOrderRegistered) and not to_staff
    if isinstance(event, orders.OrderEvent) and not applies:
        return f"/bestillinger/{event.order.order_id}"
    return f"/saker/{event.case_id}"


def _is_to_applicant(notification: Notification[Any], event: CaseEvent) -> bool:
    if notification.to is orderer and isinstance(event, orders.OrderEvent):
        return event.order.firm.firm_id == event.firm.firm_id
    return notification.to in (contact, firm)


def _job(event: CaseEvent) -> Words:
    """Return the values with which messages to the applicant begin (`delivery/messages/job.py`)."""
    place = event.place or NO_NUMBER
    return {"place": place, "customer": event.customer, "own_reference": event.own_reference}


def _notify(notification: Notification[Any], event: CaseEvent, work: Work) -> None:
    """Queue one notification, with a link to the portal that its recipients use."""
    to_staff = notification.to in (*STAFF, zone)
    page = links.operator if to_staff else links.contractor
    named = message(notification.message).values
    job = _job(event) if _is_to_applicant(notification, event) else {}
    side = ":staff" if to_staff else "" if job else ":other"

    def values(language: Language) -> Words:
        common = {
            "number": event.number or word("unnumbered", language),
            "type": in_language(event.type_title, language),
            "place": event.place or NO_NUMBER,
            "firm": event.applicant.name,
            "link": page(_about(event, to_staff=to_staff)),
        }
        own: Words = notification.values(event, language)
        if event.has_withheld and not to_staff:
            own = without_quotations(own, language)
        return {**{name: common[name] for name in named if name in common}, **job, **own}

    enqueue.queue_message(
        work,
        notification.message,
        notification.to(event),
        values,
        about=f"{enqueue.event_id(work)}{side}",
        case_id=event.case_id,
        while_status=notification.while_status(event) if notification.while_status else None,
    )
