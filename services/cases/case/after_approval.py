"""The state of a case after approval: work orders, final documentation and permit obligations."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import datetime
from functools import cached_property

from sqlalchemy.orm import Session

from services.cases.contract.types.completion import Checklist, WorkTerms
from services.cases.contract.types.enums import OrderKind
from services.cases.domain.documentation import added_conditions, list_items, own_conditions
from services.cases.domain.guard_context import GuardContext
from services.cases.domain.inspections import needs_reinspection
from services.cases.domain.order_moves import ABANDONED
from services.cases.domain.transitions.base import (
    APPEALED_OR_CLOSED,
    APPROVED,
    BUILDING,
    TO_BE_BUILT,
)
from services.cases.domain.water import Water
from services.cases.model import Case, Duty, WorkOrder
from services.cases.store import completion, duties, identity, orders

_LASTING = ("permit_for_period", "registration")


class AfterApproval:
    """The post-approval state of one case. `terms` returns None if no work follows."""

    def __init__(self, session: Session, row: Case, terms: Callable[[], WorkTerms | None]) -> None:
        self.session, self.row, self._terms = session, row, terms

    def add_to(self, context: GuardContext) -> GuardContext:
        """Return the guard context extended with the post-approval state."""
        row = self.row
        return replace(
            context,
            started=row.started_at is not None,
            water_left_off=self.water_left_off,
            orders_offered=self.orders_offered,
            orders_first=bool(self.list_orders_first()),
            lapses_at=row.lapses_at,
            documentation_owed=tuple(each.item for each in self.checklist().owed),
            documentation_sent=row.status == "completion_reported" and row.waiting_on == "utility",
            duties_open=self.duties_open,
            is_lasting=row.meaning in _LASTING and row.work_status in TO_BE_BUILT,
            has_refusal=row.unsettled_refusal is not None,
            ended_by_staff=any(each.case is None for each in row.effects.current),
            closed_by_ending=row.closed_from is not None,
        )

    def checklist(self) -> Checklist:
        """Return the current checklist: final documentation items and the decision's conditions."""
        row = self.row
        approved = row.work_status in {*APPROVED, *BUILDING} or row.completed_on is not None
        terms = self._terms() if approved else None
        if terms is None:
            return Checklist(items=[])
        return Checklist(
            items=list_items(
                terms.documentation,
                self.own_conditions | added_conditions(row.effects.current),
                completion.list_deliveries(self.session, row.id),
            ),
            completed_on=row.completed_on,
            due_at=row.documentation_due_at if row.status in BUILDING else None,
        )

    @property
    def own_conditions(self) -> dict[str, str]:
        """The conditions of the case's decision that must be documented, by item."""
        decision, number = self.row.decision, len(self.row.earlier_decisions) + 1
        return own_conditions(decision.conditions if decision else [], number)

    @property
    def needs_fixing(self) -> bool:
        """Whether the firm must still fix a returned documentation item or a failed inspection."""
        returned = any(each.status == "returned" for each in self.checklist().items)
        return returned or (needs_reinspection(self.list_orders()) and self.orders_offered)

    @property
    def redelivered_at(self) -> datetime | None:
        """When the oldest redelivered item that awaits another check was delivered, or None."""
        parts = [each for each in self.checklist().items if each.status == "delivered"]
        redelivered = [each.delivered_at for each in parts if each.checked_at and each.delivered_at]
        return min(redelivered, default=None)

    @cached_property
    def water_left_off(self) -> bool:
        """Whether the work has ended or is held, with the water off and no turn-on order placed.

        Cached, because the turn-on order is placed before the transition whose guard reads this.
        """
        has_stopped = self.row.work_status in APPEALED_OR_CLOSED or self.row.stage == "held"
        return has_stopped and Water(self.list_orders()).lacks_turn_on_order

    @cached_property
    def orders_offered(self) -> bool:
        """Whether the utility takes orders in the portal."""
        return identity.uses(self.session, self.row.utility, "orders")

    def list_orders_first(self) -> list[OrderKind]:
        """Return the kinds of order that must still be placed before the work may start."""
        terms = self._terms() if self.row.work_status in APPROVED else None
        if terms is None or not terms.orders_first or not self.orders_offered:
            return []
        if self.row.applicant.is_person or self.row.meaning == "work_done":
            return []  # only firms place orders, and only before the work
        ordered = {order.kind for order in self.list_orders() if order.status not in ABANDONED}
        return [kind for kind in terms.orders_first if kind not in ordered]

    @cached_property
    def duties(self) -> list[Duty]:
        """The case's permit obligations, open and fulfilled, by due date."""
        return duties.list_of_case(self.session, self.row.id)

    @property
    def duties_open(self) -> bool:
        """Whether any permit obligation is unfulfilled."""
        return any(not duty.answered_at for duty in self.duties)

    def list_orders(self) -> Sequence[WorkOrder]:
        return orders.list_of_case(self.session, self.row.id)
