"""Operations that place, read, change and cancel work orders on the public network."""

from __future__ import annotations

from datetime import time, timedelta

from services.cases.case.guarded import GuardedCase
from services.cases.case.locked import LockedCase
from services.cases.case.visible_order import VisibleOrder
from services.cases.contract.events.orders import (
    OrderCancelled,
    OrderPlaced,
)
from services.cases.contract.operations.orders import (
    CancelOrder,
    ChangeOrder,
    GetOrder,
    ListOrderDays,
    ListOrders,
    PlaceOrder,
)
from services.cases.contract.order_errors import (
    AnswerMissing,
    KindNotOffered,
    PlansChanged,
)
from services.cases.contract.types.authors import written_by
from services.cases.contract.types.fees import WASTED_TRIP
from services.cases.contract.types.orders import (
    OrderDays,
    OrderDetails,
    OrderKindView,
    Orders,
    OrderView,
)
from services.cases.domain.deadlines import local_day
from services.cases.domain.withheld import is_sent_back, restore_withheld
from services.cases.fees import charges
from services.cases.fees.rules import order_item
from services.cases.model import Case
from services.cases.orders.locked_order import LockedOrder
from services.cases.orders.order_book import OrderBook
from services.cases.orders.turn_ons import TurnOn, refused_as_turn_on
from services.cases.store import identity, order_rules, orders
from services.chassis.db.reads import record_case_read
from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest, Question

DEFAULT_PERIOD = timedelta(days=21)
"""The period of bookable days returned when the request gives no end date."""
PHONE_DIGITS = 8
"""Digits in a Norwegian phone number; the on-site contact must include one."""


def place_order(request: PlaceOrder, work: Work) -> OrderView:
    """Place an order on an approved case and book a free time window.

    After the work has ended, only a turn-on order for water that is still off is allowed.

    Raises CaseNotFound, NotYourPart, RoleMissing, ActionNotOpen, FirmNotApproved, IntakeFrozen,
    KindNotOffered, PlansChanged, AnswerMissing, OrderTooLate, NoWorkThatDay, WindowTaken, and
    InvalidRequest if `turn_on` is given for an order that is not a shut-off.
    """
    if request.turn_on and request.kind != "shut_off":
        raise InvalidRequest(errors=[FieldError(field="turn_on", code="only_with_shut_off")])
    case = LockedCase.load(work, request.case_id)
    case.urgent_order = request.urgent
    case.ensure_open("order_work")
    try:
        order = _place(case, request)
    except AnswerMissing as refusal:
        if _turns_on_first(request):  # reported now, so that one round of corrections is enough
            refusal.errors = [*refusal.errors, FieldError(field="turn_on", code="before_shut_off")]
        raise
    if request.turn_on:
        _place_turn_on(case, request, order.row.id)
    return order.view()


def _turns_on_first(request: PlaceOrder) -> bool:
    """Return whether the requested turn-on is certainly before the requested shut-off."""
    off, on = request.wanted, request.turn_on
    if off is None or on is None or request.urgent:
        return False
    return (on.day, on.from_ or time.max) < (off.day, off.from_ or time.min)


def _place_turn_on(case: LockedCase, request: PlaceOrder, shut_off_id: str) -> None:
    """Place the turn-on order that accompanies a shut-off; it has no affected residents."""
    details = request.details.model_copy(update={"affected": None})
    changes = {"kind": "turn_on", "wanted": request.turn_on, "urgent": False, "details": details}
    with refused_as_turn_on():
        _place(case, request.model_copy(update=changes), shut_off_id)


def _place(case: LockedCase, request: PlaceOrder, shut_off_id: str = "") -> LockedOrder:
    _ensure_offered(case, request.kind)
    work, row = case.work, case.row
    setup = order_rules.lock(work.session, row.utility)
    book = OrderBook(work, order_rules.view(setup), zone=row.zone or "", kind=request.kind)
    time_missing = request.wanted is None and not request.urgent
    _ensure_answered(book.rule, request.details, urgent=request.urgent, time_missing=time_missing)
    booked = book.take_for_firm(request.wanted) if request.wanted and not request.urgent else None
    order = LockedOrder.place(case, request, order_rules.next_number(setup, work.now))
    if request.kind == "shut_off":
        order.row.radius_metres = request.radius_metres
    if booked:
        order.book(booked)
        order.row.earliest = book.earliest
    if request.kind == "turn_on":
        order.row.outage_ids = [shut_off_id] if shut_off_id else order.water.ended_by_new(order.row)
        if not order.row.outage_ids and case.has_expired_by(local_day(work.now)):
            raise InvalidRequest(errors=[FieldError(field="kind", code="permit_expired")])
    elif request.kind == "shut_off" and request.turn_on is None:
        for each in order.water.ending_new(order.row):
            each.outage_ids = [*each.outage_ids, order.row.id]
    order.ensure_water_in_order()
    case.apply("order_work", facts=order.facts())
    case.update_turn()
    details = request.details
    order.emit(
        OrderPlaced,
        zone_email=order.zone_email,
        description=details.description,
        on_site=details.on_site,
        phone=work.actor.mobile if request.urgent else "",
        has_duty_centre=identity.uses(work.session, work.actor.utility, "duty_centre"),
    )
    return order


def _ensure_offered(case: GuardedCase, kind: str) -> None:
    if kind not in case.order_kinds:
        raise KindNotOffered(kind=kind)


def _ensure_answered(
    rule: OrderKindView, details: OrderDetails, *, urgent: bool = False, time_missing: bool = False
) -> None:
    """Validate the order's required answers; an urgent order needs only a description."""
    if not details.plans_unchanged:
        raise PlansChanged
    if urgent:
        missing = [] if details.description else ["description"]
    else:
        missing = [name for name in rule.asks if getattr(details, name) is None]
    errors = [FieldError(field="wanted.date", code="no_time_chosen")] if time_missing else []
    errors += [FieldError(field=f"details.{name}", code="required") for name in missing]
    if details.on_site and not urgent and sum(map(str.isdigit, details.on_site)) < PHONE_DIGITS:
        errors.append(FieldError(field="details.on_site", code="phone_missing"))
    if errors:
        raise AnswerMissing(errors=errors)


def list_order_days(request: ListOrderDays, work: Work) -> OrderDays:
    """List the bookable days and their free windows. Raises CaseNotFound, KindNotOffered."""
    case = GuardedCase.load(work, request.case_id)
    _ensure_offered(case, request.kind)
    rules = order_rules.get(work.session, case.row.utility)
    book = OrderBook(work, rules, zone=case.row.zone or "", kind=request.kind)
    first = max(request.from_ or book.earliest, book.earliest)
    days = book.days(first, request.to or first + DEFAULT_PERIOD)
    prices = charges.prices_for(work.session, case.row, work.now)
    fee, wasted = prices.get(order_item(request.kind)), prices.get(WASTED_TRIP)
    return OrderDays(items=days, earliest=book.earliest, fee=fee, wasted_trip_fee=wasted)


def list_orders(request: ListOrders, work: Work) -> Orders:
    """List the firm's or the utility's orders by time. Raises InvalidRequest for a bad cursor."""
    rows, following = orders.page(work, request)
    rules = order_rules.get(work.session, work.actor.utility)
    return Orders(items=[VisibleOrder(work, row, rules).view() for row in rows], next=following)


def get_order(request: GetOrder, work: Work) -> OrderView:
    """Return an order. Raises OrderNotFound."""
    row = orders.get(work, request.order_id)
    record_case_read(work, row.case_id)
    view = VisibleOrder(work, row, order_rules.get(work.session, row.utility)).view()
    prices = charges.prices_for(
        work.session, work.session.get_one(Case, row.case_id), row.created_at
    )
    return view.model_copy(update={"fee": prices.get(order_item(row.kind))})


def change_order(request: ChangeOrder, work: Work) -> OrderView:
    """Reschedule an order at the firm's request, releasing its previous window.

    Raises OrderNotFound, ActionNotOpen, RoleMissing, ChangeTooLate, and the window and answer
    errors of `place_order`.
    """
    order = LockedOrder.load(work, request.order_id)
    order.ensure_open("change")
    book, turn_on = order.open_book(), TurnOn(order)
    shown = order.view().details
    given = request.over(details=shown).details or shown
    details = restore_withheld(given, shown, order.row.details)
    typed = [name for name, x in given.texts.items() if not is_sent_back(x, shown.texts[name])]
    _ensure_answered(book.rule, details)
    order.book(book.take_for_firm(request.wanted))
    if request.turn_on:
        turn_on.change(request.turn_on)
    else:
        turn_on.move()
    order.ensure_water_in_order()
    order.row.details, order.row.urgent = details, False
    order.row.written_by = order.row.written_by | written_by(work.actor.firm_id, *typed)
    order.apply("change")
    turn_on.apply("change")
    order.emit(OrderPlaced, changed=True, zone_email=order.zone_email)
    turn_on.emit()
    return order.view()


def cancel_order(request: CancelOrder, work: Work) -> OrderView:
    """Cancel an order at the firm's request.

    Raises OrderNotFound, ActionNotOpen, RoleMissing, ChangeTooLate, and InvalidRequest if the water
    would stay off, unless the firm confirms and states who will turn it on.
    """
    order = LockedOrder.load(work, request.order_id)
    order.apply("cancel", reason=request.reason)
    stays_off = order.leaves_water_off
    error = FieldError(field="reason", code="who_turns_on")
    is_confirmed = work.checks.ask(Question(error.code, stays_off and order.row.id, error))
    if stays_off and is_confirmed and not request.reason:
        raise InvalidRequest(errors=[error])
    order.emit(
        OrderCancelled,
        reason=request.reason,
        zone_email=order.zone_email,
        turn_on_missing=stays_off,
    )
    order.cancel_needless_turn_on(request.reason)
    return order.view()
