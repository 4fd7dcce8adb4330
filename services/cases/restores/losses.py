"""Reports the cases, decisions, orders and steps that a restore has lost."""

from __future__ import annotations

from services.cases.case.sweeping import lock_as_system
from services.cases.contract.events.life import CaseRestored
from services.cases.model import Case, CaseHistory, CaseMessage, WorkOrder
from services.chassis.db.restoring import Restoring

_DECISIONS = frozenset(
    {
        *("decide", "accept_notice", "answer_statement", "correct_decision", "reverse_decision"),
        *("overturn_decision", "uphold_decision", "reject_appeal"),
    }
)


def report(restoring: Restoring) -> None:
    """List what is lost, and say so in the timeline of each case that has lost something."""
    lost = [step for step, stored in restoring.compare(CaseHistory) if _is_lost(step, stored)]
    decided = {step.case_id: step.at for step in lost if step.action in _DECISIONS}
    steps = {step.case_id for step in lost}
    steps.update(x.case_id for x, stored in restoring.compare(CaseMessage) if stored is None)
    for newer, row in restoring.compare(Case):
        utility, number = newer.utility, newer.number
        told = ", ".join(filter(None, (newer.applicant.name, newer.contact_name)))
        is_kept = row is not None and row.number == number
        about = {"subject_id": newer.id if is_kept else "", "inform": told}
        if number and not is_kept:
            restoring.report(utility, "case", number, newer.submitted_at, **about)
        if number and newer.id in decided:
            restoring.report(utility, "decision", number, decided[newer.id], **about)
        if row is None:
            continue
        row.version = max(row.version, newer.version)  # a version token has one meaning too
        if number and is_kept and row.id in steps:
            restoring.report(utility, "step", number, newer.updated_at, **about)
            case = lock_as_system(restoring.at(utility), row)
            case.note("lose_decision" if row.id in decided else "lose_steps", {})
            case.emit(CaseRestored)
    for order, stored in restoring.compare(WorkOrder):
        if stored is None or len(order.log) > len(stored.log):
            about = {"detail": order.place, "inform": order.firm.name}
            restoring.report(order.utility, "order", order.number, order.log[-1].at, **about)


def _is_lost(step: CaseHistory, stored: CaseHistory | None) -> bool:
    return stored is None or stored.at != step.at
