"""Orders of work on the public network: firms place them, zones plan and carry them out."""

from __future__ import annotations

from datetime import timedelta

from services.cases.case.guarded import GuardedCase
from services.cases.case.locked import LockedCase
from services.cases.case.visible_order import VisibleOrder
from services.cases.contract.events.orders import (
    OrderCancelled,
    OrderPlaced,
    OrderPlanned,
    OrderPostponed,
    OrderProgressed,
    OrderRejected,
    OrderReopened,
)
from services.cases.contract.operations.orders import (
    AcceptOrder,
    CancelOrder,
    ChangeOrder,
    CompleteOrder,
    GetOrder,
    ListOrderDays,
    ListOrders,
    MoveOrder,
    PlaceOrder,
    PostponeOrder,
    RejectOrder,
    ReopenOrder,
    ReportFault,
    ReportTold,
    ReportWastedTrip,
    StartOrder,
)
from services.cases.contract.order_errors import (
    AnswerMissing,
    KindNotOffered,
    NoWorkThatDay,
    OrderTooLate,
    PlansChanged,
    WindowTaken,
)
from services.cases.contract.types.moves import OrderAction
from services.cases.contract.types.orders import (
    OrderDays,
    OrderDetails,
    OrderKindView,
    Orders,
    OrderView,
)
from services.cases.domain.order_moves import CONFIRMED
from services.cases.orders.locked_order import LockedOrder
from services.cases.orders.order_book import OrderBook
from services.cases.store import order_rules, orders
from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest

SHOWN = timedelta(days=21)
"""How many days are offered when nobody says."""
PHONE_DIGITS = 8
"""Of a Norwegian number: whoever meets the crew can be rung."""


def place_order(request: PlaceOrder, work: Work) -> OrderView:
    """A firm orders work for an approved case; a free window is its own from now on.

    For work that is over it orders water that is still off to be turned on.

    Raises CaseNotFound, NotYourPart, RoleMissing, ActionNotOpen, FirmNotApproved, IntakeFrozen,
    KindNotOffered, PlansChanged, AnswerMissing, OrderTooLate, NoWorkThatDay, WindowTaken, and
    InvalidRequest when something else than water that is shut off is to be turned on again.
    """
    if request.turn_on and request.kind != "shut_off":
        raise InvalidRequest(errors=[FieldError(field="turn_on", code="only_with_shut_off")])
    case = LockedCase.load(work, request.case_id)
    case.urgent_order = request.urgent
    case.ensure_open("order_work")
    order = _place(case, request)
    if request.turn_on:
        _order_on_again(case, request)
    return order.view()


def _order_on_again(case: LockedCase, request: PlaceOrder) -> None:
    """The second order of one that shuts the water off; nobody loses their water by that one."""
    details = request.details.model_copy(update={"affected": None})
    changes = {"kind": "turn_on", "wanted": request.turn_on, "urgent": False, "details": details}
    try:
        _place(case, request.model_copy(update=changes))
    except (OrderTooLate, NoWorkThatDay, WindowTaken) as refusal:
        codes = [error.code for error in refusal.errors] or ["choose_another_time"]
        refusal.errors = [FieldError(field="turn_on", code=code) for code in codes]
        raise


def _place(case: LockedCase, request: PlaceOrder) -> LockedOrder:
    _ensure_offered(case, request.kind)
    work, row = case.work, case.row
    setup = order_rules.lock(work.session, row.utility)
    book = OrderBook(work, order_rules.view(setup), zone=row.zone or "", kind=request.kind)
    timeless = request.wanted is None and not request.urgent
    _ensure_answered(book.rule, request.details, urgent=request.urgent, timeless=timeless)
    booked = book.take_for_firm(request.wanted) if request.wanted and not request.urgent else None
    order = LockedOrder.place(case, request, order_rules.next_number(setup, work.now))
    if booked:
        order.book(booked)
        order.row.earliest = book.earliest
        order.ensure_water_in_order()
    case.apply("order_work", facts=order.facts())
    case.row.lapses_at = None
    case.update_waiting_on()
    details = request.details
    order.emit(
        OrderPlaced,
        zone_email=order.zone_email,
        description=details.description,
        on_site=details.on_site,
    )
    return order


def _ensure_offered(case: GuardedCase, kind: str) -> None:
    if kind not in case.order_kinds:
        raise KindNotOffered(kind=kind)


def _ensure_answered(
    rule: OrderKindView, details: OrderDetails, *, urgent: bool = False, timeless: bool = False
) -> None:
    """What must be in order before anybody comes; an urgent order answers for itself alone."""
    if not details.plans_unchanged:
        raise PlansChanged
    if urgent:
        missing = [] if details.description else ["description"]
    else:
        missing = [name for name in rule.asks if getattr(details, name) is None]
    errors = [FieldError(field="wanted.date", code="no_time_chosen")] if timeless else []
    errors += [FieldError(field=f"details.{name}", code="required") for name in missing]
    if details.on_site and not urgent and sum(map(str.isdigit, details.on_site)) < PHONE_DIGITS:
        errors.append(FieldError(field="details.on_site", code="phone_missing"))
    if errors:
        raise AnswerMissing(errors=errors)


def list_order_days(request: ListOrderDays, work: Work) -> OrderDays:
    """The days one can still order for, and which windows are free. Raises CaseNotFound,
    KindNotOffered."""
    case = GuardedCase.load(work, request.case_id)
    _ensure_offered(case, request.kind)
    rules = order_rules.get(work.session, case.row.utility)
    book = OrderBook(work, rules, zone=case.row.zone or "", kind=request.kind)
    first = max(request.from_ or book.earliest, book.earliest)
    days = book.days(first, request.to or first + SHOWN)
    return OrderDays(items=days, earliest=book.earliest)


def list_orders(request: ListOrders, work: Work) -> Orders:
    """The firm's orders, or the utility's, by time. Raises InvalidRequest for a foreign cursor."""
    rows, following = orders.page(work, request)
    rules = order_rules.get(work.session, work.actor.utility)
    return Orders(items=[VisibleOrder(work, row, rules).view() for row in rows], next=following)


def get_order(request: GetOrder, work: Work) -> OrderView:
    """One order. Raises OrderNotFound."""
    row = orders.get(work, request.order_id)
    return VisibleOrder(work, row, order_rules.get(work.session, row.utility)).view()


def change_order(request: ChangeOrder, work: Work) -> OrderView:
    """The firm takes another window; the one it had is free for others.

    Raises OrderNotFound, ActionNotOpen, RoleMissing, ChangeTooLate, and what `place_order` raises
    of windows and answers.
    """
    order = LockedOrder.load(work, request.order_id, seen=request.seen)
    order.ensure_open("change")
    book = order.open_book()
    details = request.details or order.row.details
    _ensure_answered(book.rule, details)
    order.book(book.take_for_firm(request.wanted))
    order.ensure_water_in_order()
    order.row.details, order.row.urgent = details, False
    order.apply("change")
    order.emit(OrderPlaced, changed=True, zone_email=order.zone_email)
    return order.view()


def cancel_order(request: CancelOrder, work: Work) -> OrderView:
    """The firm needs it no more.

    Raises OrderNotFound, ActionNotOpen, RoleMissing, ChangeTooLate, and InvalidRequest when the
    water would stay off, unless it is meant and the firm says who turns it on.
    """
    order = LockedOrder.load(work, request.order_id, seen=request.seen)
    order.apply("cancel", reason=request.reason)
    stays_off = order.leaves_water_off
    if stays_off and not (request.sure and request.reason):
        raise InvalidRequest(errors=[FieldError(field="reason", code="who_turns_on")])
    order.emit(
        OrderCancelled,
        reason=request.reason,
        zone_email=order.zone_email,
        turn_on_missing=stays_off,
    )
    order.call_off_needless_turn_on(request.reason)
    return order.view()


def report_told(request: ReportTold, work: Work) -> OrderView:
    """Those affected know when they lose their water.

    Raises OrderNotFound, ActionNotOpen, RoleMissing.
    """
    return _progress(request, work)


def accept_order(request: AcceptOrder, work: Work) -> OrderView:
    """The zone comes as ordered; the firm is told. Raises OrderNotFound, ActionNotOpen,
    RoleMissing."""
    order = LockedOrder.load(work, request.order_id, seen=request.seen)
    order.apply("accept")
    order.emit(OrderPlanned, told_wrong_time=order.told_wrong_time)
    return order.view()


def move_order(request: MoveOrder, work: Work) -> OrderView:
    """The zone gives the order a time and a crew; the firm is told, save of another crew alone.

    Those affected who were told of the old time are to be told anew.

    Raises OrderNotFound, ActionNotOpen, RoleMissing, NoSuchCrew, NoWorkThatDay, WindowTaken, and
    InvalidRequest for a time so odd that it may be a slip.
    """
    order = LockedOrder.load(work, request.order_id, seen=request.seen)
    order.ensure_open("move")
    before, status, book = order.window, order.row.status, order.open_book()
    booked = book.take_for_zone(request.wanted, request.crew)
    order.book(booked)
    order.ensure_water_in_order()
    moved = before != order.window
    if moved and book.is_odd(booked.at) and not (request.sure or order.row.urgent):
        raise InvalidRequest(errors=[FieldError(field="wanted.date", code="odd_time")])
    stands = status in CONFIRMED and not moved
    order.apply("move", reason=request.reason, status=status if stands else None)
    if stands and not request.reason:
        order.emit(OrderProgressed)
        return order.view()
    order.emit(
        OrderPlanned,
        reason=request.reason,
        before=before if moved else None,
        told_wrong_time=order.told_wrong_time,
    )
    return order.view()


def reject_order(request: RejectOrder, work: Work) -> OrderView:
    """The zone does not come; the firm is told why.

    Raises OrderNotFound, ActionNotOpen, RoleMissing, and InvalidRequest when the water would stay
    off, unless it is meant.
    """
    order = LockedOrder.load(work, request.order_id, seen=request.seen)
    order.apply("reject", reason=request.reason)
    stays_off = order.leaves_water_off
    if stays_off and not request.sure:
        raise InvalidRequest(errors=[FieldError(field="reason", code="water_stays_off")])
    order.emit(OrderRejected, reason=request.reason, turn_on_missing=stays_off)
    order.call_off_needless_turn_on(request.reason)
    return order.view()


def start_order(request: StartOrder, work: Work) -> OrderView:
    """The crew is there. Raises OrderNotFound, ActionNotOpen, RoleMissing."""
    return _progress(request, work)


def complete_order(request: CompleteOrder, work: Work) -> OrderView:
    """It is done, or the firm's work is in order; the firm reads what the crew writes.

    It is told, too, when the water is off and nobody has ordered it on again.

    Raises OrderNotFound, ActionNotOpen, RoleMissing.
    """
    return _progress(request, work, request.reason)


def report_fault(request: ReportFault, work: Work) -> OrderView:
    """The crew has inspected the firm's work, and something must be mended; the firm is told.

    Raises OrderNotFound, ActionNotOpen, RoleMissing.
    """
    return _progress(request, work, request.reason)


def reopen_order(request: ReopenOrder, work: Work) -> OrderView:
    """It was not done after all; the firm is told.

    Raises OrderNotFound, RoleMissing, ActionNotOpen after a day or when something has followed.
    """
    order = LockedOrder.load(work, request.order_id, seen=request.seen)
    order.reopen(request.reason)
    order.emit(OrderReopened, reason=request.reason)
    return order.view()


def _progress(request: OrderAction, work: Work, reason: str = "") -> OrderView:
    order = LockedOrder.load(work, request.order_id, seen=request.seen)
    order.apply(request.action, reason=reason)
    forgotten = order.row.status == "done" and order.water.is_forgotten
    order.emit(OrderProgressed, reason=reason, turn_on_missing=forgotten)
    return order.view()


def postpone_order(request: PostponeOrder, work: Work) -> OrderView:
    """The zone cannot come; the firm takes another window.

    Raises OrderNotFound, ActionNotOpen, RoleMissing.
    """
    return _postpone(request, work, request.reason)


def report_wasted_trip(request: ReportWastedTrip, work: Work) -> OrderView:
    """The crew came and could not work; it is counted, and the firm takes another window.

    Raises OrderNotFound, ActionNotOpen, RoleMissing.
    """
    return _postpone(request, work, request.reason)


def _postpone(request: OrderAction, work: Work, reason: str) -> OrderView:
    order = LockedOrder.load(work, request.order_id, seen=request.seen)
    order.apply(request.action, reason=reason)
    wasted = request.action == "wasted_trip"
    order.row.wasted_trips += wasted
    order.emit(OrderPostponed, reason=reason, wasted=wasted)
    order.give_up_window()
    return order.view()
