"""Links between incidents and firms' urgent orders, applications and documentation."""

from __future__ import annotations

from datetime import timedelta
from itertools import count

from services.cases.contract.events.orders import OrderFacts, OrderPlaced, UrgentOrderRegistered
from services.cases.contract.events.urgent_work import ApplicationOwed, DocumentationOwed
from services.chassis.db.work import Work
from services.chassis.i18n import Language
from services.chassis.norway import parse_phone
from services.notify.contract.events.incidents import IncidentReported
from services.notify.contract.references import reference_for
from services.notify.contract.types.emergencies import EmergencyReport, Place, Reporter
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
from services.notify.incidents.pager import new_incident, page_first
from services.notify.incidents.store import incidents
from services.notify.on_call.store import phones
from services.notify.outages import store as outages

COUNTED_TOGETHER = timedelta(minutes=10)
"""The window in which a firm's urgent orders are counted for batching, like a source's reports."""
URGENT_ORDER = 2
"""The severity of an urgent order: serious, but not reported as dangerous."""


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
    kind = in_language(order.kind_title, "nb")
    text = " ".join(part for part in (event.description, event.on_site) if part)
    source = f"firm:{order.firm.firm_id}"
    earlier = incidents.count_from(
        work.session, utility.utility, source, work.now - COUNTED_TOGETHER
    )
    report = EmergencyReport(
        reference=_free_reference(work, order),
        utility=utility.utility,
        reported_at=work.cause.at if work.cause else work.now,
        place=Place(address=event.place[:200]),
        description=f"Hastebestilling: {kind}. {text}"[:2000],
        severity=URGENT_ORDER,
        source=source,
        source_count=earlier + 1,
        reporter=Reporter(
            name=contact.name if contact else order.firm.name,
            phone=phone,
            orgnr=order.firm.orgnr,
        ),
    )
    incident = new_incident(work, report)
    incident.facts = IncidentFacts(
        orgnr=order.firm.orgnr,
        firm=order.firm.name,
        case_number=event.number or "",
        case_id=event.case_id,
        order_id=order.order_id,
    ).model_dump()
    if incidents.add(work.session, incident):
        work.emit(IncidentReported(reference=incident.reference, severity=incident.severity))
        if order.kind in ("shut_off", "turn_on"):
            outages.lock(work.session, incident.utility)
            _link_outages(work, work.session.get_one(Incident, incident.reference), event)
        page_first(work, work.session.get_one(Incident, incident.reference))


def _free_reference(work: Work, order: OrderFacts) -> str:
    """Derive an unused incident reference from the order; stable if the event is redelivered."""
    for attempt in count():
        reference = reference_for(f"{work.actor.utility}:{order.number}:{attempt}")
        known = work.session.get(Incident, reference)
        if known is None or known.facts.get("order_id") == order.order_id:
            break
    return reference


def _first_number(*numbers: str | None) -> str | None:
    """Return the first valid phone number, or None."""
    for number in numbers:
        try:
            return parse_phone(number or "")
        except ValueError:
            continue
    return None
