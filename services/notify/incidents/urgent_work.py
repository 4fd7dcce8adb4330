"""Links between incidents and firms' urgent orders, applications and documentation."""

from __future__ import annotations

from datetime import timedelta
from itertools import count

from services.cases.contract.events.orders import OrderPlaced, UrgentOrderRegistered
from services.cases.contract.events.urgent_work import ApplicationOwed, DocumentationOwed
from services.chassis.db.work import Work
from services.chassis.i18n import Language
from services.chassis.norway import parse_phone
from services.notify.contract.events.incidents import IncidentReported
from services.notify.contract.types.emergencies import EmergencyReport
from services.notify.contract.types.incidents import IncidentFacts
from services.notify.delivery import capacities, links
from services.notify.delivery.enqueue import queue_message
from services.notify.delivery.messages.case_values import Words
from services.notify.delivery.messages.catalogue import in_language
from services.notify.delivery.recipients import RecipientUnknown
from services.notify.directory import store as contacts
from services.notify.directory.store import uses
from services.notify.incidents import water
from services.notify.incidents.following import log_water, notify_order, publish_fact
from services.notify.incidents.locked_incident import LockedIncident
from services.notify.incidents.model.incidents import Incident
from services.notify.incidents.order_reports import COUNTED_TOGETHER, is_same_order, order_report
from services.notify.incidents.pager import new_incident, page_first
from services.notify.incidents.store import incidents
from services.notify.on_call.store import phones
from services.notify.outages import store as outages

LATE = timedelta(seconds=3)
"""The age of an order's event at which the lifeline may have called about it."""
LIFELINE_REPORTS_WITHIN = timedelta(seconds=15)
"""How long a late order's first page waits for the gateway to report the lifeline's call."""


def link_to_incident(work: Work, event: UrgentOrderRegistered | ApplicationOwed) -> None:
    """Link an incident to the order or case that resulted from it, and log that."""
    outages.lock(work.session, work.actor.utility)
    row = incidents.lock(work.session, event.incident) if event.incident else None
    if row is None or row.utility != work.actor.utility:
        return
    firm = {"orgnr": event.firm.orgnr, "firm": event.firm.name}
    row.facts = {**row.facts, **firm, "case_id": event.case_id}
    incident = LockedIncident(work, row)
    if isinstance(event, UrgentOrderRegistered):
        order = event.order
        linked = outages.of_order(work.session, row.utility, row.facts.get("order_id", ""))
        if order.kind == "shut_off" or linked is None or linked.phase == "cancelled":
            row.facts = {**row.facts, "order_id": order.order_id}
        incident.note("order", f"{in_language(order.kind_title, 'nb')}, {order.number}", by="")
        _link_outages(work, row, event)
    else:
        incident.note("application", event.firm.name, by="")


def _link_outages(work: Work, row: Incident, event: OrderPlaced | UrgentOrderRegistered) -> None:
    """Refer to the outage of a shut-off, or to those that are off when a turn-on is ordered.

    A new shut-off joins the outage that the incident already has, unless another order has it.
    """
    session, order = work.session, event.order
    off = [each.order_id for each in event.outages if each.phase == "off"]
    for order_id in {"shut_off": [order.order_id], "turn_on": off}.get(order.kind, []):
        own = (x for x in water.outages_of(session, row) if x.phase == "off" and not x.order_id)
        outage = outages.of_order(session, row.utility, order_id)
        if outage is None and (outage := next(own, None)):
            outage.order_id = order_id
            notify_order(work, outage, row.reference)
        outage = outage or outages.add(
            session, row.utility, id=order_id, order_id=order_id, is_tracked=True
        )
        row.outage_ids = sorted({*row.outage_ids, outage.id})
        if outage.phase == "off":
            log_water(LockedIncident(work, row), outage, order.number)
            publish_fact(work, outage)


def notify_documentation_owed(work: Work, event: DocumentationOwed) -> None:
    """Notify a firm that cannot submit the documentation itself of what to retain, and for whom."""

    def values(language: Language) -> Words:
        return {
            "place": event.place,
            "type": in_language(event.type_title, language),
            "senders": in_language(event.for_whom, language),
            "parts": "\n".join(f"– {in_language(part, language)}" for part in event.parts),
            "link": links.contractor(event.manual),
        }

    queue_message(work, "documentation_kept", [capacities.firm(event.firm.firm_id)], values)
    row = incidents.lock(work.session, event.incident)
    if row is not None and row.utility == work.actor.utility:
        LockedIncident(work, row).note("documentation", event.firm.name, by="")


def page_for_order(work: Work, event: OrderPlaced) -> None:
    """Create an incident for an urgent order and page the duty centre, if there is one.

    If the lifeline's copy of the order arrived first, its incident is completed instead.
    Raises RecipientUnknown, so that the event is retried, until a callback number is known.
    """
    if not uses(work.session, work.actor.utility, "duty_centre"):
        return
    order, contact = event.order, event.order.contact
    utility = contacts.find_utility(work.session, work.actor.utility)
    if utility is None:
        raise RecipientUnknown
    mobile = contacts.mobile_of(work.session, contact.person_id) if contact else None
    duty = phones.phones(work.session, utility.utility)
    phone = _first_number(mobile, utility.duty_phone, *duty)
    if phone is None:
        raise RecipientUnknown
    report = _report_of(work, event)
    since = work.now - COUNTED_TOGETHER
    earlier = incidents.count_from(work.session, utility.utility, report.source, since)
    if order.kind in ("shut_off", "turn_on"):
        outages.lock(work.session, utility.utility)
    new = new_incident(work, report.model_copy(update={"source_count": earlier + 1}))
    is_new = incidents.add(work.session, new)
    incident = incidents.lock(work.session, report.reference) or new
    if incident.facts.get("order_id") == order.order_id:
        return
    reporter = incident.report["reporter"]
    reporter = {**reporter, "phone": reporter["phone"] or phone}
    incident.report = {**incident.report, "reporter": reporter}
    facts = IncidentFacts(
        orgnr=order.firm.orgnr,
        firm=order.firm.name,
        case_number=event.number or "",
        case_id=event.case_id,
        order_id=order.order_id,
    )
    incident.facts = facts.model_dump() | {name: x for name, x in incident.facts.items() if x}
    if is_new:
        work.emit(IncidentReported(reference=incident.reference, severity=incident.severity))
    _link_outages(work, incident, event)
    if is_new and work.now - report.reported_at > LATE:
        incident.escalate_at = work.now + LIFELINE_REPORTS_WITHIN
    elif is_new:
        page_first(work, incident)


def _report_of(work: Work, event: OrderPlaced) -> EmergencyReport:
    """Return the order's report, under a reference that no other incident has."""
    at = work.cause.at if work.cause else work.now
    for attempt in count():
        report = order_report(event, work.actor.utility, at, attempt)
        known = work.session.get(Incident, report.reference)
        if known is None or (
            is_same_order(report, known.source)
            and known.facts.get("order_id") in (None, "", event.order.order_id)
        ):
            break
    return report


def _first_number(*numbers: str | None) -> str | None:
    """Return the first valid phone number, or None."""
    for number in numbers:
        try:
            return parse_phone(number or "")
        except ValueError:
            continue
    return None
