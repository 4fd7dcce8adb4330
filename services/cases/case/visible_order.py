"""An order as one actor sees it."""

from __future__ import annotations

from datetime import datetime

from services.cases.catalogue.orders import order_kinds
from services.cases.contract.types.orders import OrderRules, OrderTime, OrderView
from services.cases.contract.types.parties import CaseLink
from services.cases.domain.deadlines import local_day
from services.cases.domain.order_moves import COMING, OrderContext, available_actions
from services.cases.domain.order_times import Interval
from services.cases.model import WorkOrder
from services.cases.store import identity
from services.chassis.db.work import Work


class VisibleOrder:
    """An order with the rules that decide what may be done to it."""

    def __init__(self, work: Work, row: WorkOrder, rules: OrderRules) -> None:
        self.work, self.row, self.rules = work, row, rules

    @property
    def change_until(self) -> datetime | None:
        """Until when the firm may change it by itself; None for one without a window."""
        if self.row.starts_at is None:
            return None
        rule = next(each for each in self.rules.kinds if each.kind == self.row.kind)
        return rule.change.deadline(local_day(self.row.starts_at), self.rules.closed)

    @property
    def crew_name(self) -> str:
        """What people call the crew that comes."""
        row = self.row
        named = (
            crew.name for crew in self.rules.crews if (crew.zone, crew.code) == (row.zone, row.crew)
        )
        return next(named, row.crew)

    @property
    def lacks_crew(self) -> bool:
        """The zone has crews, and none of them is to come."""
        crews = {crew.code for crew in self.rules.crews if crew.zone == self.row.zone}
        return bool(crews) and self.row.crew not in crews

    @property
    def context(self) -> OrderContext:
        """What decides which moves are open."""
        return OrderContext(
            actor=self.work.actor,
            at=self.work.now,
            status=self.row.status,
            change_until=self.change_until,
            starts_at=self.row.starts_at,
            changed_at=self.row.changed_at,
            lacks_crew=self.lacks_crew,
            own=self.is_own,
            firm_tells=self.row.details.is_told_by_firm,
            is_inspection=self.row.kind == "inspection",
        )

    @property
    def shown_window(self) -> OrderTime | None:
        """When somebody comes, as people read it."""
        row = self.row
        if row.starts_at is None or row.ends_at is None:
            return None
        return Interval(row.starts_at, row.ends_at).shown()

    @property
    def told_wrong_time(self) -> bool:
        """Those affected were told of another time than it has now, and nobody has gone out yet."""
        told = [entry.window for entry in self.row.log if entry.action == "report_told"]
        if not told or told[-1] is None or self.row.status not in {*COMING, "postponed"}:
            return False
        return told[-1] != self.shown_window

    @property
    def is_own(self) -> bool:
        """The actor's firm ordered it or has its case, or took over a firm that did."""
        firms, actor = {self.row.firm_id, self.row.applicant_id}, self.work.actor
        return actor.firm_id in firms or identity.has_taken_over(self.work.session, actor, firms)

    def view(self) -> OrderView:
        """The order with what can be done now."""
        row = self.row
        return OrderView(
            order_id=row.id,
            number=row.number,
            case=CaseLink(case_id=row.case_id, number=row.case_number),
            firm=row.firm,
            contact=row.contact,
            kind=row.kind,
            kind_title=order_kinds()[row.kind].label,
            status=row.status,
            urgent=row.urgent,
            window=self.shown_window,
            earliest=row.earliest,
            change_until=self.change_until,
            place=row.place,
            zone=row.zone,
            crew=self.crew_name,
            details=row.details,
            wasted_trips=row.wasted_trips,
            told_wrong_time=self.told_wrong_time,
            actions=available_actions(self.context),
            log=row.log,
        )
