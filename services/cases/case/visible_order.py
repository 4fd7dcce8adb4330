"""The view of a work order for the current actor."""

from __future__ import annotations

from datetime import datetime

from services.cases.catalogue.orders import order_kinds
from services.cases.contract.types.orders import OrderRules, OrderTime, OrderView
from services.cases.contract.types.parties import CaseLink
from services.cases.domain.deadlines import local_day
from services.cases.domain.order_moves import UPCOMING, OrderContext, available_actions
from services.cases.domain.order_times import Interval
from services.cases.domain.withheld import shown_to
from services.cases.model import WorkOrder
from services.cases.store import identity
from services.chassis.db.work import Work
from services.chassis.messages import version_token


class VisibleOrder:
    """A work order together with the utility's rules, which determine the allowed actions."""

    def __init__(self, work: Work, row: WorkOrder, rules: OrderRules) -> None:
        self.work, self.row, self.rules = work, row, rules

    @property
    def change_until(self) -> datetime | None:
        """The deadline for the firm to change the order itself; None if no crew is expected."""
        if self.row.starts_at is None or self.row.is_missed(self.work.now):
            return None
        rule = next(each for each in self.rules.kinds if each.kind == self.row.kind)
        return rule.change.deadline(local_day(self.row.starts_at), self.rules.closed)

    @property
    def crew_name(self) -> str:
        """The display name of the assigned crew."""
        row = self.row
        named = (
            crew.name for crew in self.rules.crews if (crew.zone, crew.code) == (row.zone, row.crew)
        )
        return next(named, row.crew)

    @property
    def lacks_crew(self) -> bool:
        """Whether the zone has crews but none of them is assigned to this order."""
        crews = {crew.code for crew in self.rules.crews if crew.zone == self.row.zone}
        return bool(crews) and self.row.crew not in crews

    @property
    def context(self) -> OrderContext:
        """The context that determines which order actions are allowed."""
        return OrderContext(
            actor=self.work.actor,
            at=self.work.now,
            status=self.row.status,
            change_until=self.change_until,
            starts_at=self.row.starts_at,
            changed_at=self.row.changed_at,
            lacks_crew=self.lacks_crew,
            own=self.is_own,
            firm_notifies=self.row.details.is_told_by_firm,
            is_inspection=self.row.kind == "inspection",
            is_missed=self.row.is_missed(self.work.now),
        )

    @property
    def shown_window(self) -> OrderTime | None:
        """The scheduled time window as a local date and times, or None."""
        row = self.row
        if row.starts_at is None or row.ends_at is None:
            return None
        return Interval(row.starts_at, row.ends_at).shown()

    @property
    def told_wrong_time(self) -> bool:
        """Whether affected residents were notified of an outdated time and work has not started."""
        notified = [entry.window for entry in self.row.log if entry.action == "report_told"]
        if not notified or notified[-1] is None or self.row.status not in {*UPCOMING, "postponed"}:
            return False
        return notified[-1] != self.shown_window

    @property
    def is_own(self) -> bool:
        """Whether the actor's firm, or one merged into it, placed the order or is the applicant."""
        firms, actor = {self.row.firm_id, self.row.applicant_id}, self.work.actor
        return actor.firm_id in firms or identity.has_taken_over(self.work.session, actor, firms)

    def view(self) -> OrderView:
        """Build the order's view, including the actions available now."""
        return shown_to(self.work.actor, self.row.withheld, self.whole_view())

    def whole_view(self) -> OrderView:
        """Build the view with its shielded text, as part of a case's view."""
        row = self.row
        return OrderView(
            order_id=row.id,
            number=row.number,
            case=CaseLink(case_id=row.case_id, number=row.case_number),
            firm=row.firm,
            is_held=row.is_held,
            is_missed=row.is_missed(self.work.now),
            firm_suspended=row.shows_suspension_to(self.work.actor),
            contact=row.contact,
            kind=row.kind,
            kind_title=order_kinds()[row.kind].label,
            status=row.status,
            urgent=row.urgent,
            window=self.shown_window,
            earliest=row.earliest,
            change_until=self.change_until,
            place=row.place,
            lat=row.lat,
            lon=row.lon,
            zone=row.zone,
            crew=self.crew_name,
            details=row.details,
            written_by=row.written_by,
            radius_metres=row.radius_metres,
            wasted_trips=row.wasted_trips,
            told_wrong_time=self.told_wrong_time,
            actions=available_actions(self.context),
            log=row.log,
            outage_ids=row.outage_ids,
            version_token=version_token(row.id, row.version),
        )
