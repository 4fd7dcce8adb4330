"""Urgent orders that the duty centre registers by phone; the firm applies afterwards."""

from __future__ import annotations

from services.cases.case.urgent_work import application_after, begin_draft
from services.cases.contract.events.orders import UrgentOrderRegistered
from services.cases.contract.operations.urgent_orders import RegisterUrgentOrder
from services.cases.contract.order_errors import AnswerMissing, KindNotOffered
from services.cases.contract.types.drafts import Origin
from services.cases.contract.types.orders import OrderView
from services.cases.contract.zone_errors import NoSuchZone
from services.cases.orders.locked_order import LockedOrder
from services.cases.store import identity, order_rules, zones
from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest


def register_urgent_order(request: RegisterUrgentOrder, work: Work) -> OrderView:
    """Create an accepted order and a draft application that the firm must complete and submit.

    Raises InvalidRequest unless the firm is approved, NoSuchZone, KindNotOffered, AnswerMissing.
    """
    utility, session = work.actor.utility, work.session
    missing = [name for name in ("description", "on_site") if not getattr(request.details, name)]
    if missing:
        errors = [FieldError(field=f"details.{name}", code="required") for name in missing]
        raise AnswerMissing(errors=errors)
    if request.zone and zones.find(session, utility, request.zone) is None:
        raise NoSuchZone
    firm = identity.find_approved_firm(session, utility, request.orgnr)
    if firm is None:
        raise InvalidRequest(errors=[FieldError(field="orgnr", code="no_approved_firm")])
    application = application_after(work, request.kind)
    if application is None:
        raise KindNotOffered(kind=request.kind)
    number = order_rules.next_number(order_rules.lock(session, utility), work.now)
    draft = begin_draft(
        work,
        application,
        firm,
        description=request.details.description,
        place=request.place,
        zone=request.zone,
        origin=Origin(urgent_order=number, incident=request.incident),
    )
    order = LockedOrder.place(draft, request, number, for_firm=firm.ref)
    order.emit(UrgentOrderRegistered, zone_email=order.zone_email, incident=request.incident)
    return order.view()
