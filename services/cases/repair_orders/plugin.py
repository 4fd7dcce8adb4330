"""The steps of a notice or an order that change the order."""

from __future__ import annotations

from typing import Any

from services.cases.case.guarded import GuardedCase
from services.cases.case.locked import LockedCase
from services.cases.case.plugins import Change, Plugin
from services.cases.contract.events.endings import CaseClosed, CaseReopened
from services.cases.repair_orders import notices
from services.chassis.messages import Event
from services.chassis.norway import end_of_day


class RepairOrders(Plugin):
    """Closes and reopens an order with the notice that answers it."""

    def on_transition(self, case: LockedCase, change: Change) -> None:
        row, by_staff = case.row, case.actor.audience == "operator"
        if row.repair and by_staff and change.action in ("reopen", "overturn_decision"):
            undone = dict.fromkeys(("ordered_at", "repair_by", "appeal_until"))
            row.repair = row.repair.model_copy(update=undone)
            row.expected_by = end_of_day(row.repair.respond_by)

    def on_event(self, case: LockedCase, event: Event) -> None:
        if isinstance(event, CaseClosed):
            notices.close_answered(case)
        elif isinstance(event, CaseReopened):
            notices.reopen_answered(case)

    def view_fields(self, case: GuardedCase) -> dict[str, Any]:
        return {"repair": case.row.repair}
