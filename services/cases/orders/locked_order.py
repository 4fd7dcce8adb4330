"""State changes of a work order, which update its status, window and log and publish events."""

from __future__ import annotations

from datetime import datetime
from typing import Any, Self

from services.cases.case.locked import LockedCase
from services.cases.case.questions import list_ending_with
from services.cases.case.visible_order import VisibleOrder
from services.cases.catalogue.orders import order_kinds
from services.cases.contract.errors import ActionNotOpen
from services.cases.contract.events.dialogue import NoteWritten
from services.cases.contract.events.orders import (
    OrderCancelled,
    OrderEvent,
    OrderFacts,
    OrderRouted,
    OrderWindow,
)
from services.cases.contract.operations.dialogue import SendMessage
from services.cases.contract.operations.orders import (
    AcceptOrder,
    ChangeOrder,
    MoveOrder,
    PlaceOrder,
)
from services.cases.contract.operations.urgent_orders import RegisterUrgentOrder
from services.cases.contract.order_errors import (
    ChangeTooLate,
    NoWorkThatDay,
    OrderNotFound,
)
from services.cases.contract.types.authors import written_by
from services.cases.contract.types.enums import OrderStatus
from services.cases.contract.types.orders import FOR_WORK, OrderEntry, OrderView
from services.cases.contract.types.parties import FirmRef, PersonRef
from services.cases.domain import order_moves
from services.cases.domain.order_moves import (
    CONFIRMED,
    UPCOMING,
    OrderMove,
)
from services.cases.domain.order_times import Interval
from services.cases.domain.statuses import ENDED
from services.cases.domain.water import Water
from services.cases.fees import charges
from services.cases.model import WorkOrder
from services.cases.model.orders import TURN_ON_STEP
from services.cases.orders.order_book import Booked, OrderBook
from services.cases.orders.outages import outages_of
from services.cases.store import cases, dialogue, order_rules, orders
from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.chassis.messages import Change, FieldError, Question
from services.chassis.messages.versions import ensure_issued


class LockedOrder(VisibleOrder):
    """A work order that may be changed because its case is locked."""

    def __init__(self, case: LockedCase, row: WorkOrder) -> None:
        super().__init__(case.work, row, order_rules.get(case.work.session, row.utility))
        self.case = case

    @classmethod
    def load(cls, work: Work, order_id: str) -> Self:
        """Load an order for changing and lock its case. Raises OrderNotFound, Outdated."""
        row = orders.get(work, order_id)
        case = cases.lock_for_event(work.session, row.case_id, row.utility)
        if case is None:
            raise OrderNotFound
        work.session.refresh(row)  # it may have changed while waiting for the case lock

        def changes_since(version: int) -> list[Change]:
            turn_on_changes, length = divmod(version, TURN_ON_STEP)
            ensure_issued(turn_on_changes, row.turn_on_changes)
            ensure_issued(length, len(row.log))
            entries = row.log[length:]
            moves_both = isinstance(work.request, AcceptOrder | MoveOrder | ChangeOrder)
            if moves_both and turn_on_changes != row.turn_on_changes:
                others = orders.list_of_case(work.session, row.case_id)
                entries += [x.log[-1] for x in others if x is not row and row.id in x.outage_ids]
            return [Change(subject="order", action=x.action, by=x.by, at=x.at) for x in entries]

        work.checks.ensure_current(row.id, changes_since)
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
        """Create an order; the caller publishes the event.

        Orders placed `for_firm` start accepted.
        """
        work, row, actor = case.work, case.row, case.work.actor
        contact = None if for_firm else PersonRef(person_id=actor.user_id, name=actor.name)
        own = FirmRef(firm_id=actor.firm_id, name=actor.firm_name, orgnr=actor.firm_orgnr)
        firm, order_id = for_firm or own, new_id()
        order = WorkOrder(
            id=order_id,
            outage_ids=[order_id] if request.kind == "shut_off" else [],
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
            written_by=written_by(actor.firm_id, *request.details.texts),
            radius_metres=None,
            wasted_trips=0,
            turn_on_changes=0,
            log=[],
            created_at=work.now,
        )
        work.session.add(order)
        placed = cls(case, order)
        placed._write("place", "")
        return placed

    @classmethod
    def end_all(cls, case: LockedCase, reason: str) -> None:
        """Cancel the pending orders of a case that has ended or is to be decided again.

        A turn-on order remains if the water is currently off.
        """
        for row in list_ending_with(case):
            cls(case, row)._cancel(reason)

    @classmethod
    def route_all(cls, case: LockedCase) -> None:
        """Move the case's pending orders to its new zone, which must plan them again.

        Orders already in progress are not moved.
        """
        for row in orders.list_of_case(case.work.session, case.row.id):
            if row.status in {*UPCOMING, "postponed"}:
                cls(case, row)._route()

    def _route(self) -> None:
        row = self.row
        row.zone, row.crew = self.case.row.zone or "", ""
        if row.status in CONFIRMED:
            row.status = "sent"
        self._write("route", "")
        self.case.note("order_route", self.facts())
        self.case.update_turn()
        self.emit(OrderRouted, zone_email=self.zone_email)

    def cancel_needless_turn_on(self, reason: str) -> None:
        """Cancel the turn-on orders that are left after their shut-off order was abandoned.

        Left open, such an order would hide a later shut-off that has no turn-on order.
        """
        if self.row.kind != "shut_off":
            return
        water = self.water
        for row in water.of(self.row).turn_ons:
            if row.status in {*UPCOMING, "postponed"} and not water.waiting_for(row):
                type(self)(self.case, row)._cancel(reason, nothing_to_turn_on=True)

    @classmethod
    def cancel_work_orders(cls, case: LockedCase) -> None:
        """Cancel the pending orders for work that was completed without them, notifying the firm.

        Raises ChangeTooLate if the crew may already be on its way.
        """
        for order in cls.list_pending_work_orders(case):
            limit = order.change_until
            if limit is not None and limit <= order.work.now:
                raise ChangeTooLate(limit=limit.isoformat())
            order._cancel("")
            order.cancel_needless_turn_on("")

    @classmethod
    def list_pending_work_orders(cls, case: LockedCase) -> list[Self]:
        """Return the orders for the construction work itself that have not been started."""
        placed = orders.list_of_case(case.work.session, case.row.id)
        coming = {*UPCOMING, "postponed"}
        return [cls(case, row) for row in placed if row.kind in FOR_WORK and row.status in coming]

    def _cancel(self, reason: str, *, nothing_to_turn_on: bool = False) -> None:
        self.row.status, contact = "cancelled", self.row.contact
        self._write("cancel", reason)
        self.case.note("order_cancel", {**self.facts(), "reason": reason})
        self.case.update_turn()
        self.emit(
            OrderCancelled,
            reason=reason,
            zone_email=self.zone_email,
            called_off=True,
            by_contact=bool(contact and contact.person_id == self.work.actor.user_id),
            nothing_to_turn_on=nothing_to_turn_on,
        )

    def ensure_open(self, action: str) -> OrderMove:
        """Check that `action` is allowed without performing it.

        Raises the same errors as `apply`.
        """
        move = order_moves.choose(self.context, action)
        if (
            action == "complete"
            and self.row.kind == "turn_on"
            and self.water.awaits_shut_off(self.row)
        ):
            raise ActionNotOpen(action=action, status=self.row.status, reason="not_shut_off")
        return move

    def apply(self, action: str, *, reason: str = "", status: OrderStatus | None = None) -> None:
        """Perform an order action and add it to the timeline; `status` overrides its target.

        Raises ActionNotOpen, RoleMissing, ChangeTooLate.
        """
        move = self.ensure_open(action)
        if action in ("accept", "move", "start") and self.row.is_held:
            self.work.checks.ask(
                Question("case_held", [x.key for x in self.case.row.effects.holds])
            )
        self.record(action, status or move.target or self.row.status, reason)

    def record(
        self, action: str, status: OrderStatus, reason: str = "", *, at: datetime | None = None
    ) -> None:
        """Perform an order action without checking that it is allowed. `at` backdates it."""
        self.row.status = status
        self._write(action, reason, at)
        charges.record_order_action(self.work, self.case.row, self.row, action)
        self.case.note(f"order_{action}", {**self.facts(), "reason": reason})
        self.case.update_turn()

    def add_internal_note(self, text: str) -> None:
        """Add an internal note to the case, prefixed with the order's number."""
        case = self.case.row
        note = SendMessage(case_id=case.id, kind="internal_note", text=f"{self.row.number}: {text}")
        message = dialogue.add(self.work, case, note)
        self.work.emit(NoteWritten(case_id=case.id, message_id=message.id, by=message.by))

    def reopen(self, reason: str) -> None:
        """Restore the status that the order had before it was marked as done.

        If its crew has since been booked for that time, the zone must plan it again. Raises
        RoleMissing, and ActionNotOpen after a day or if later events have superseded the order.
        """
        self.ensure_open("reopen")
        if self._is_superseded:
            raise ActionNotOpen(action="reopen", status=self.row.status, reason="followed")
        before = self.row.log[-2].status
        if self._has_lost_its_crew():
            self.row.crew, before = "", "sent"
        self.apply("reopen", reason=reason, status=before)

    @property
    def _is_superseded(self) -> bool:
        """Whether the water was turned on or off again since, or the case has ended.

        The end of the case does not supersede a turn-on order.
        """
        if self.row.kind == "turn_on":
            return any(x.shut_off.changed_at > self.row.changed_at for x in self.water.off)
        is_on_again = self.row.kind == "shut_off" and self.water.of(self.row).is_over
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
        """Return the order's details for an entry in the case timeline."""
        row = self.row
        return {
            "order": row.number,
            "kind_title": order_kinds()[row.kind].label,
            "starts_at": row.starts_at.isoformat() if row.starts_at else None,
        }

    def open_book(self) -> OrderBook:
        """Lock the utility's order rules and return the bookable time windows (`OrderBook`) for
        rescheduling this order.

        Raises KindNotOffered.
        """
        row = self.row
        rules = order_rules.view(order_rules.lock(self.work.session, row.utility))
        return OrderBook(self.work, rules, zone=row.zone, kind=row.kind, besides=row.id)

    def book(self, booked: Booked) -> None:
        """Assign the booked time window and crew to the order."""
        row = self.row
        row.starts_at, row.ends_at = booked.at.starts_at, booked.at.ends_at
        row.crew, row.reminded_at = booked.crew, None

    @property
    def water(self) -> Water[Any]:
        """The case's water supply state, derived from all its orders including this one."""
        return Water(orders.list_of_case(self.work.session, self.row.case_id))

    @property
    def leaves_water_off(self) -> bool:
        """Whether abandoning this turn-on order leaves the water off with no other order."""
        return any(x.is_left_off for x in self.water.waiting_for(self.row))

    def ensure_water_in_order(self) -> None:
        """Raise NoWorkThatDay if the water would be turned on before it is shut off."""
        if self.row.kind not in {"shut_off", "turn_on"}:
            return
        if self.water.is_backwards(self.row):
            code = "before_shut_off" if self.row.kind == "turn_on" else "after_turn_on"
            raise NoWorkThatDay(errors=[FieldError(field="wanted.date", code=code)])

    @property
    def window(self) -> OrderWindow | None:
        """The scheduled time window in the form used by events, or None."""
        row = self.row
        if row.starts_at is None or row.ends_at is None:
            return None
        return OrderWindow(starts_at=row.starts_at, ends_at=row.ends_at)

    def release_window(self) -> None:
        """Release the order's time window and crew for other orders."""
        self.row.starts_at = self.row.ends_at = None
        self.row.crew = ""

    def emit(self, event: type[OrderEvent], **facts: Any) -> None:
        """Publish an order event with the order's current state."""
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
        if row.kind in {"shut_off", "turn_on"}:
            water = self.water
            for each in water.outages:
                if row.kind == "turn_on" and each.shut_off.id in row.outage_ids:
                    each.shut_off.turn_on_changes += 1
                is_off = each.phase == "off"
                each.shut_off.water = "left_off" if each.is_left_off else "off" if is_off else None
            facts["outages"] = outages_of(water, self.case.type.properties(self.case.row.form))
        self.case.emit(event, order=order, **facts)

    @property
    def zone_email(self) -> str:
        """The email address at which the zone receives order notifications."""
        return self.case.zone.email if self.case.zone else ""

    def _write(self, action: str, reason: str, at: datetime | None = None) -> None:
        work, row = self.work, self.row
        entry = OrderEntry(
            at=at or work.now,
            action=action,
            status=row.status,
            by=work.actor.name,
            by_firm=work.actor.audience == "contractor",
            reason=reason,
            written_by=written_by(work.actor.firm_id if reason else "", "reason"),
            window=self.shown_window,
        )
        row.log = [*row.log, entry]

    def view(self) -> OrderView:
        """Flush pending changes and build the order's view for the actor."""
        self.work.session.flush()
        return super().view()
