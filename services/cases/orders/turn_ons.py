"""Confirm and move a turn-on order together with its shut-off. See docs/shut-offs.md."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from typing import Any

from services.cases.case.locked import LockedCase
from services.cases.contract.events.orders import OrderPlaced, OrderPlanned, OrderProgressed
from services.cases.contract.operations.orders import PlaceOrder
from services.cases.contract.order_errors import NoWorkThatDay, OrderTooLate, WindowTaken
from services.cases.contract.types.authors import written_by
from services.cases.contract.types.enums import OrderStatus
from services.cases.contract.types.orders import OrderDetails, WantedTime
from services.cases.domain.deadlines import local_day
from services.cases.domain.order_moves import CONFIRMED, UPCOMING
from services.cases.domain.order_times import Interval
from services.cases.model import WorkOrder
from services.cases.orders.locked_order import LockedOrder
from services.cases.orders.order_book import Booked
from services.cases.store import order_rules
from services.chassis.clock import OSLO
from services.chassis.messages import FieldError, InvalidRequest, Question
from services.chassis.norway import at_local_time


class TurnOn:
    """The turn-on that follows an order. Without one, the methods change nothing.

    Create it before the order is changed. Publish events only when both orders are changed, because
    each event reports the whole outage.
    """

    def __init__(self, order: LockedOrder) -> None:
        self._shut_off, self._old_start = order, _last_start(order.row)
        self._order = _find(order)
        self._before = self._order.window if self._order else None
        self._is_recorded = False

    def move(self) -> None:
        """Shift it as far as the shut-off has moved, by the local clock.

        It stays if the shut-off only moves within its day or closer to it.
        """
        on, window = self._order, self._before
        old, new = self._old_start, self._shut_off.row.starts_at
        if on is None or window is None or old is None or new is None:
            return
        if local_day(old) <= local_day(new) and new <= window.starts_at:
            return
        shift = new.astimezone(OSLO) - old.astimezone(OSLO)
        start = (window.starts_at.astimezone(OSLO) + shift).astimezone(UTC)
        at = Interval(start, start + (window.ends_at - window.starts_at))
        book = on.open_book()
        on.book(book.find(at, on.row.crew) or book.find(at) or Booked(at, ""))

    def change(self, wanted: WantedTime) -> None:
        """Book the window that the firm chose. Raises the refusals of `refused_as_turn_on`.

        Raises InvalidRequest if no turn-on follows the order.
        """
        on = self._order
        if on is None or on.window is None:
            raise InvalidRequest(errors=[FieldError(field="turn_on", code="only_with_shut_off")])
        with refused_as_turn_on():
            on.book(on.open_book().take_for_firm(wanted))
            on.ensure_water_in_order()

    def apply(self, action: str) -> None:
        """Record the shut-off's action on it too.

        The zone's action confirms it if it has a crew. Nobody has chosen a time outside the
        turn-on's windows, so a move asks about it, and an acceptance leaves it unconfirmed.
        """
        on = self._order
        if on is None or on.window is None:
            return
        confirms = action != "change" and not on.lacks_crew
        at = Interval(on.window.starts_at, on.window.ends_at)
        if confirms and not on.open_book().is_offered(at):
            confirms = on.window != self._before
            facts = {"at": at.starts_at.isoformat()}
            error = FieldError(field="wanted.date", code="turn_on_shifted", facts=facts)
            on.work.checks.ask(Question("turn_on_shifted", confirms and on.window, error))
        status: OrderStatus
        if on.window != self._before:
            status = "planned" if confirms else "sent"
        elif confirms and on.row.status == "sent":
            action, status = "accept", "accepted"
        else:
            return
        on.record(action, status)
        self._is_recorded = True

    @property
    def facts(self) -> dict[str, Any]:
        """The fields of `OrderPlanned` that are particular to a shut-off."""
        on, row = self._order, self._shut_off.row
        is_untold = row.details.is_told_by_firm and row.status != "told"
        return {
            "turn_on": on.window if on and on.row.status in CONFIRMED else None,
            "must_notify": row.kind == "shut_off" and is_untold,
        }

    def emit(self, *, is_announced: bool = True) -> None:
        """Publish its event. `is_announced` is whether the shut-off's event had `facts`."""
        on = self._order
        if on is None or not self._is_recorded:
            return
        if on.row.status in CONFIRMED:
            off = self._shut_off.row
            same_recipient = (on.row.firm_id, on.row.contact) == (off.firm_id, off.contact)
            before = self._before if on.window != self._before else None
            on.emit(OrderPlanned, before=before, with_shut_off=is_announced and same_recipient)
        elif on.case.by_firm:
            on.emit(OrderPlaced, changed=True, zone_email=on.zone_email)
        else:
            on.emit(OrderProgressed)


@contextmanager
def refused_as_turn_on() -> Iterator[None]:
    """Report OrderTooLate, NoWorkThatDay and WindowTaken against the request's `turn_on` field."""
    try:
        yield
    except (OrderTooLate, NoWorkThatDay, WindowTaken) as refusal:
        codes = [error.code for error in refusal.errors] or ["choose_another_time"]
        refusal.errors = [FieldError(field="turn_on", code=code) for code in codes]
        raise


def place_urgent_turn_on(
    case: LockedCase, shut_off: WorkOrder, details: OrderDetails | None = None
) -> LockedOrder:
    """Add an accepted turn-on for the shut-off's firm; the caller publishes the event."""
    work, details = case.work, details or OrderDetails()
    author = "" if details.on_site else shut_off.written_by.get("on_site", "")
    details = details.model_copy(update={"on_site": details.on_site or shut_off.details.on_site})
    request = PlaceOrder(case_id=case.row.id, kind="turn_on", urgent=True, details=details)
    number = order_rules.next_number(order_rules.lock(work.session, shut_off.utility), work.now)
    order = LockedOrder.place(case, request, number, for_firm=shut_off.firm)
    order.row.outage_ids, order.row.written_by = [shut_off.id], written_by(author, "on_site")
    case.note("order_work", order.facts())
    case.update_turn()
    return order


def _find(order: LockedOrder) -> LockedOrder | None:
    """Return the turn-on that ends this shut-off and no other, if the actor may move it."""
    is_offered = any(each.kind == "turn_on" and each.offered for each in order.rules.kinds)
    if order.row.kind != "shut_off" or not is_offered:
        return None
    water = order.water
    own = [x for x in water.of(order.row).turn_ons if x.status in UPCOMING]
    row = min(own, key=lambda each: (each.starts_at or each.created_at, each.number), default=None)
    if row is None or len(water.waiting_for(row)) != 1:
        return None
    found = LockedOrder(order.case, row)
    return found if not order.case.by_firm or found.is_own else None


def _last_start(row: WorkOrder) -> datetime | None:
    """Return the start of the order's window, or of the one that it was postponed from."""
    logged = (entry.window for entry in reversed(row.log) if entry.window)
    return row.starts_at or next((at_local_time(each.day, each.from_) for each in logged), None)
