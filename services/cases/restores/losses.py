"""Reports the cases, decisions, orders and steps that a restore has lost."""

from __future__ import annotations

from collections import defaultdict

from services.cases.case.sweeping import lock_as_system
from services.cases.contract.events.life import CaseRestored
from services.cases.model import Case, CaseHistory, CaseMessage, WorkOrder
from services.chassis.db.restoring import Restoring
from services.chassis.messages.restores import FindingKind

_DECISIONS = frozenset(
    {
        *("decide", "accept_notice", "answer_statement", "correct_decision", "reverse_decision"),
        *("overturn_decision", "uphold_decision", "reject_appeal", "issue_repair_order"),
        *("end_permit", "restore_permit", "release_hold", "reopen_notice", "withdraw"),
        *("close", "close_unanswered", "close_repair_order", "lose_decision"),
    }
)
_APPLIED_AGAIN = frozenset({"transfer", "end_party", "send_owner_link"})


def report(restoring: Restoring) -> None:
    """List what is lost, and say so in the timeline of each case that has lost something."""
    actions = _lost_actions(restoring)
    for newer, row in restoring.compare(Case):
        utility, number, lost = newer.utility, newer.number or "", actions[newer.id]
        told = ", ".join(filter(None, (newer.applicant.name, newer.contact_name)))
        is_kept, is_decided = row is not None and row.number == number, _DECISIONS & lost.keys()
        about = {"subject_id": newer.id if is_kept else "", "inform": told}
        if number and not is_kept:
            restoring.report(utility, "case", number, newer.submitted_at, **about)
        if number and (is_decided or (is_kept and lost)):
            kind: FindingKind = "decision" if is_decided else "step"
            restoring.report(
                utility, kind, number, newer.updated_at, detail=" ".join(lost), **about
            )
        if row:
            row.version = max(row.version, newer.version)  # a version token has one meaning too
        if row and is_kept and lost:
            case = lock_as_system(restoring.at(utility), row)
            case.note("lose_decision" if is_decided else "lose_steps", {})
            case.emit(CaseRestored)
    for order, stored in restoring.compare(WorkOrder):
        if stored is None or len(order.log) > len(stored.log):
            about = {"detail": order.place, "inform": order.firm.name}
            restoring.report(order.utility, "order", order.number, order.log[-1].at, **about)


def _lost_actions(restoring: Restoring) -> defaultdict[str, dict[str, None]]:
    """Return each case's lost actions, in order. The portal repeats its own routine steps."""
    actions: defaultdict[str, dict[str, None]] = defaultdict(dict)
    for step, stored in sorted(restoring.compare(CaseHistory), key=lambda x: x[0].sequence):
        is_routine = step.by_audience == "system" and step.action not in {*_DECISIONS, "lose_steps"}
        is_lost = stored is None or stored.at != step.at
        if is_lost and not is_routine and step.action not in _APPLIED_AGAIN:
            actions[step.case_id][step.action] = None
    for message, known in restoring.compare(CaseMessage):
        if known is None:
            actions[message.case_id]["message"] = None
    return actions
