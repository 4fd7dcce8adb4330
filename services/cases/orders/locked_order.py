"""An order that is being changed: status, window, log and what is told of it go together."""

from __future__ import annotations

from typing import Any, Self

from services.cases.case.locked import LockedCase
from services.cases.case.visible_order import VisibleOrder
from services.cases.catalogue.orders import order_kinds
from services.cases.contract.errors import ActionNotOpen
from services.cases.contract.events.orders import (
    OrderCancelled,
    OrderEvent,
    OrderFacts,
    OrderRouted,
    OrderWindow,
)
from services.cases.contract.operations.orders import PlaceOrder
from services.cases.contract.operations.urgent_orders import RegisterUrgentOrder
from services.cases.contract.order_errors import (
    ChangeTooLate,
    NoWorkThatDay,
    OrderMoved,
    OrderNotFound,
)
from services.cases.contract.types.enums import OrderStatus
from services.cases.contract.types.orders import FOR_WORK, OrderEntry, OrderView
from services.cases.contract.types.parties import FirmRef, PersonRef
from services.cases.domain import order_moves
from services.cases.domain.order_moves import COMING, CONFIRMED, RETIMING, OrderMove
from services.cases.domain.order_times import Interval
from services.cases.domain.statuses import ENDED
from services.cases.domain.water import Water
from services.cases.model import WorkOrder
from services.cases.orders.order_book import Booked, OrderBook
from services.cases.store import cases, order_rules, orders
from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.chassis.messages import FieldError


class LockedOrder(VisibleOrder):
    """An order under the lock of its case."""

    def __init__(self, case: LockedCase, row: WorkOrder) -> None:
        super().__init__(case.work, row, order_rules.get(case.work.session, row.utility))
        self.case = case

    @classmethod
    def load(cls, work: Work, order_id: str, *, seen: int | None = None) -> Self:
        """The order, to be changed.

        Raises OrderNotFound, and OrderMoved when it has got another time since its log was as long
        as it was `seen`.
        """
        row = orders.get(work, order_id)
        case = cases.lock_for_event(work.session, row.case_id, row.utility)
        if case is None:
            raise OrderNotFound
        work.session.refresh(row)  # another may have changed it while we waited for the case
        if seen is not None and any(entry.action in RETIMING for entry in row.log[seen:]):
            raise OrderMoved
        return cls(LockedCase(work, case), row)

    @classmethod
    def place(
        cls,
        case: LockedCase,
        request: PlaceOrder | RegisterUrgentOrder,
        number: str,
        *,
        for_firm: FirmRef | None = None,
    ) -> Self:
        """A new order, told of by `tell`; the utility has accepted what it places for a firm."""
        work, row, actor = case.work, case.row, case.work.actor
        contact = None if for_firm else PersonRef(person_id=actor.user_id, name=actor.name)
        own = FirmRef(firm_id=actor.firm_id, name=actor.firm_name, orgnr=actor.firm_orgnr)
        firm = for_firm or own
        order = WorkOrder(
            id=new_id(),
            utility=row.utility,
            number=number,
            case_id=row.id,
            case_number=row.number,
            applicant_id=row.firm_id,
            firm_id=firm.firm_id,
            firm=firm,
            contact=contact,
            kind=request.kind,
            status="accepted" if for_firm else "sent",
            urgent=request.urgent,
            place=row.place,
            zone=row.zone or "",
            crew="",
            earliest=None,
            details=request.details,
            wasted_trips=0,
            log=[],
            created_at=work.now,
        )
        work.session.add(order)
        placed = cls(case, order)
        placed._write("place", "")
        return placed

    @classmethod
    def end_all(cls, case: LockedCase, reason: str) -> None:
        """Nobody comes any more for a case that has ended, or is to be decided anew.

        But water that is off is turned on as ordered.
        """
        placed = orders.list_of_case(case.work.session, case.row.id)
        needed = "turn_on" if Water(placed).is_off else None
        for row in placed:
            if row.status in {*COMING, "postponed"} and row.kind != needed:
                cls(case, row)._call_off(reason)

    @classmethod
    def route_all(cls, case: LockedCase) -> None:
        """The case's new zone comes instead, and has yet to say when and with whom.

        A crew that is already there finishes.
        """
        for row in orders.list_of_case(case.work.session, case.row.id):
            if row.status in {*COMING, "postponed"}:
                cls(case, row)._route()

    def _route(self) -> None:
        row = self.row
        row.zone, row.crew = self.case.row.zone or "", ""
        if row.status in CONFIRMED:
            row.status = "sent"
        self._write("route", "")
        self.case.note("order_route", self.facts())
        self.emit(OrderRouted, zone_email=self.zone_email)

    def call_off_needless_turn_on(self, reason: str) -> None:
        """With the shutting off given up there is nothing to turn on. Left open, such an order
        would hide later that water is off and nobody has ordered it on.
        """
        placed = orders.list_of_case(self.work.session, self.row.case_id)
        if self.row.kind != "shut_off" or not Water(placed).leaves_nothing_to_turn_on:
            return
        for row in placed:
            if row.kind == "turn_on" and row.status in {*COMING, "postponed"}:
                type(self)(self.case, row)._call_off(reason, nothing_to_turn_on=True)

    @classmethod
    def call_off_work(cls, case: LockedCase) -> None:
        """The work is done without what was ordered for it; whoever ordered is told.

        Raises ChangeTooLate when the crew may be on its way.
        """
        for order in cls.list_coming_for_work(case):
            limit = order.change_until
            if limit is not None and limit <= order.work.now:
                raise ChangeTooLate(limit=limit.isoformat())
            order._call_off("")
            order.call_off_needless_turn_on("")

    @classmethod
    def list_coming_for_work(cls, case: LockedCase) -> list[Self]:
        """What was ordered for the work itself; nobody has gone out yet."""
        placed = orders.list_of_case(case.work.session, case.row.id)
        coming = {*COMING, "postponed"}
        return [cls(case, row) for row in placed if row.kind in FOR_WORK and row.status in coming]

    def _call_off(self, reason: str, *, nothing_to_turn_on: bool = False) -> None:
        self.row.status = "cancelled"
        self._write("cancel", reason)
        self.case.note("order_cancel", {**self.facts(), "reason": reason})
        self.emit(
            OrderCancelled,
            reason=reason,
            zone_email=self.zone_email,
            called_off=True,
            nothing_to_turn_on=nothing_to_turn_on,
        )

    def ensure_open(self, action: str) -> OrderMove:
        """Raises what `apply` would."""
        return order_moves.choose(self.context, action)

    def apply(self, action: str, *, reason: str = "", status: OrderStatus | None = None) -> None:
        """Make the move; the case's timeline tells it. `status` stands instead of the move's own.

        Raises ActionNotOpen, RoleMissing, ChangeTooLate.
        """
        move = self.ensure_open(action)
        self.row.status = status or move.target or self.row.status
        self._write(action, reason)
        self.case.note(f"order_{action}", {**self.facts(), "reason": reason})
        self.case.update_waiting_on()

    def reopen(self, reason: str) -> None:
        """It goes on from where it was before it was said to be done.

        The zone plans it anew when its crew has got another order then. Raises RoleMissing, and
        ActionNotOpen after a day or when something has followed.
        """
        self.ensure_open("reopen")
        if self._is_followed:
            raise ActionNotOpen(action="reopen", status=self.row.status, reason="followed")
        before = self.row.log[-2].status
        if self._has_lost_its_crew():
            self.row.crew, before = "", "sent"
        self.apply("reopen", reason=reason, status=before)

    @property
    def _is_followed(self) -> bool:
        """The water was turned on or off again since, or nobody comes for the case any more; but
        water that is off is turned on whatever has become of the case.
        """
        if self.row.kind == "turn_on":
            return self.water.is_off
        is_on_again = self.row.kind == "shut_off" and not self.water.is_off
        return is_on_again or self.case.row.status in ENDED

    def _has_lost_its_crew(self) -> bool:
        row, session = self.row, self.work.session
        if row.starts_at is None or row.ends_at is None:
            return False
        order_rules.lock(session, row.utility)
        window = Interval(row.starts_at, row.ends_at)
        booked = orders.list_bookings(session, row.utility, row.zone, window, besides=row.id)
        return any(each.crew == row.crew for each in booked)

    def facts(self) -> dict[str, Any]:
        """What the case's timeline says of it."""
        row = self.row
        return {
            "order": row.number,
            "kind_title": order_kinds()[row.kind].label,
            "starts_at": row.starts_at.isoformat() if row.starts_at else None,
        }

    def open_book(self) -> OrderBook:
        """The windows it may have instead of its own. Raises KindNotOffered."""
        row = self.row
        rules = order_rules.view(order_rules.lock(self.work.session, row.utility))
        return OrderBook(self.work, rules, zone=row.zone, kind=row.kind, besides=row.id)

    def book(self, booked: Booked) -> None:
        """Its window from now on."""
        row = self.row
        row.starts_at, row.ends_at = booked.at.starts_at, booked.at.ends_at
        row.crew = booked.crew

    @property
    def water(self) -> Water:
        """How it stands on the case, with this order as it is now."""
        return Water(orders.list_of_case(self.work.session, self.row.case_id))

    @property
    def leaves_water_off(self) -> bool:
        """Given up, it was to turn on water that is off, and nobody else is to."""
        return self.row.kind == "turn_on" and self.water.is_forgotten

    def ensure_water_in_order(self) -> None:
        """Raises NoWorkThatDay when the water would be turned on before it is shut off."""
        if self.row.kind in {"shut_off", "turn_on"} and self.water.is_planned_backwards:
            code = "before_shut_off" if self.row.kind == "turn_on" else "after_turn_on"
            raise NoWorkThatDay(errors=[FieldError(field="wanted.date", code=code)])

    @property
    def window(self) -> OrderWindow | None:
        """When somebody comes, as events tell it."""
        row = self.row
        if row.starts_at is None or row.ends_at is None:
            return None
        return OrderWindow(starts_at=row.starts_at, ends_at=row.ends_at)

    def give_up_window(self) -> None:
        """Others may have it."""
        self.row.starts_at = self.row.ends_at = None
        self.row.crew = ""

    def emit(self, event: type[OrderEvent], **facts: Any) -> None:
        """Publish the event with the order as it stands."""
        row = self.row
        order = OrderFacts(
            order_id=row.id,
            number=row.number,
            kind=row.kind,
            kind_title=order_kinds()[row.kind].label,
            status=row.status,
            urgent=row.urgent,
            zone=row.zone,
            starts_at=row.starts_at,
            ends_at=row.ends_at,
            crew=self.crew_name,
            firm=row.firm,
            contact=row.contact,
        )
        self.case.emit(event, order=order, **facts)

    @property
    def zone_email(self) -> str:
        """Where the zone reads of its orders."""
        return self.case.zone.email if self.case.zone else ""

    def _write(self, action: str, reason: str) -> None:
        work, row = self.work, self.row
        entry = OrderEntry(
            at=work.now,
            action=action,
            status=row.status,
            by=work.actor.name,
            reason=reason,
            window=self.shown_window,
        )
        row.log = [*row.log, entry]

    def view(self) -> OrderView:
        """As the actor sees it."""
        self.work.session.flush()
        return super().view()
