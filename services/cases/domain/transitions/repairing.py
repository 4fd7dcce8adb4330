"""The lifecycle of a repair order. Its deadlines, not its status, say whose turn it is."""

from __future__ import annotations

from dataclasses import replace

from services.cases.contract.types.enums import Status
from services.cases.domain.transitions.appealing import appeal_on_case
from services.cases.domain.transitions.base import Transition
from services.cases.domain.transitions.ending import close, reopen
from services.cases.domain.transitions.intake import reassign


def _letter(action: str, source: Status, *guards: str) -> Transition:
    return Transition(
        action, (source,), "in_progress", "staff", "RepairLetterOrdered", guards, optional=True
    )


def _by_notice(action: str, source: Status, target: Status, emits: str) -> Transition:
    return Transition(action, (source,), target, "system", emits, optional=True, beside_appeal=True)


REPAIR: tuple[Transition, ...] = (
    _letter("send_advance_notice", "draft"),
    replace(_letter("issue_repair_order", "in_progress", "is_approver"), asks=("objections",)),
    reassign("in_progress", "appealed"),
    _by_notice("close", "in_progress", "closed", "CaseClosed"),
    _by_notice("reopen", "closed", "in_progress", "CaseReopened"),
    close("in_progress"),  # staff revoke it
    replace(reopen("closed"), guards=("is_approver", "not_fulfilled")),
    *appeal_on_case("in_progress", "closed"),
)
