"""Closing of a repair order by the plumber's notice of completed work."""

from __future__ import annotations

from services.cases.case import records
from services.cases.case.locked import LockedCase
from services.cases.case.sweeping import lock_as_system
from services.cases.contract.case_numbers import full_number
from services.cases.contract.events.endings import CaseClosed, CaseReopened
from services.cases.domain.transitions.base import APPROVED
from services.cases.model import Case
from services.cases.repair_orders import store
from services.cases.store import cases
from services.chassis.db.work import Work

_REASONS = {
    "close": "Pålegget er oppfylt. Vi har godtatt meldingen {number} om at arbeidet er gjort.",
    "reopen": "Pålegget gjelder igjen. Meldingen {number} om arbeidet er ikke lenger godtatt.",
}
"""What the owner's letter says, in the language of letters to persons."""


def close_answered(notice: LockedCase) -> None:
    """Close the order that a closed notice answers, which must be on the same property.

    A notice that names no case number answers the property's only open order of its kind.
    """
    row, work = notice.row, notice.work
    is_refused = row.decision is not None and row.decision.outcome not in APPROVED
    if "order_number" not in row.form or is_refused:
        return
    number, kind = full_number(str(row.form["order_number"])), row.form.get("order_kind")
    there = store.lock_on(work.session, row.utility, notice.type.properties(row.form))
    there = [each for each in there if each.work_status != "closed"]
    found = [x for x in there if (x.number == number if number else x.form["order_kind"] == kind)]
    if len(found) == 1:
        _apply(work, found[0], "close", row)
        notice.note("close_repair_order", {"case_id": found[0].id})


def reopen_answered(notice: LockedCase) -> None:
    """Reopen the order that a reopened notice had closed."""
    row, work = notice.row, notice.work
    history = cases.list_history(work.session, row.id) if "order_number" in row.form else ()
    for step in (each for each in history if each.action == "close_repair_order"):
        order = cases.lock_for_event(work.session, step.facts["case_id"], row.utility)
        if (
            order
            and order.work_status == "closed"
            and order.repair
            and order.repair.closed_by == row.id
        ):
            _apply(work, order, "reopen", row)


def _apply(work: Work, row: Case, action: str, notice: Case) -> None:
    order, reason = lock_as_system(work, row), _REASONS[action].format(number=notice.number)
    closed_by = notice.id if action == "close" else ""
    row.repair = row.repair and row.repair.model_copy(update={"closed_by": closed_by})
    order.apply(action, facts={"reason": reason})
    event = CaseClosed if action == "close" else CaseReopened
    order.emit(event, reason=reason, record=records.of_step(order.last_step))
