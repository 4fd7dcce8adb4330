"""What the box at the top of a firm's case page says about whose turn it is."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, get_args

from gateway.features.cases.progress import has_work
from services.cases.contract.types.approvals import Approval
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.enums import EffectStage
from services.chassis import clock

APPROVED = ("approved", "approved_with_conditions")
WORKING = (*APPROVED, "under_construction")


@dataclass(frozen=True)
class StatusBox:
    """`label` and `heading` are text keys."""

    color: str
    label: str
    heading: str
    must_fix: bool
    """Whether the firm must correct something during the work."""
    is_working: bool
    """Whether the case is approved, and its work not yet reported as completed."""


def status_box(case: CaseView, page: Mapping[str, Any]) -> StatusBox:
    """Choose the box's texts. `page` has the values that both portals' case pages share."""
    is_granted = case.status in (*APPROVED, "statement_given")
    colors = {
        "firm": "warning",
        "utility": "info",
        "nobody": "success" if is_granted else "neutral",
    }
    must_fix = case.due_kind == "correction"
    is_chased = case.due_kind == "work"
    is_forwarded = case.status == "appealed" and case.appeal and case.appeal.state == "sent_on"
    is_reported = case.status == "completion_reported"
    owes = is_reported and case.waiting_on == "firm"
    may_send = any(x.name == "deliver_final_documentation" and x.enabled for x in case.actions)
    is_noted = case.case_class == "notice" and not case.decision and not has_work(case)
    approval = case.approval if case.status in APPROVED else None
    meaning = approval.meaning if approval else None
    is_affected = case.stage in get_args(EffectStage)
    labels = {
        f"stage.{case.stage}": is_affected,
        "appeals.state.sent_on": is_forwarded,
        "waiting_on.firm": must_fix or is_chased,
        "work.ready": approval and approval.has_start and not _has_expired(approval),
        "work.under_way": case.status == "under_construction",
        "work.papers_open": owes or (approval and approval.has_work and meaning == "work_done"),
    }
    headings = {
        f"effects.heading.{case.stage}": is_affected,
        "appeals.with_body": is_forwarded,
        "appeals.kept": case.appeal and case.appeal.prepared_at and not case.appeal.settled_at,
        "life.closed_unapproved": page["closed_unapproved"],
        "approval.delivered": case.status == "closed" and is_noted and case.meaning == "statement",
        "life.noted": case.status == "closed" and is_noted,
        "work.papers_unsent": owes and may_send and not page["unsent_items"],
        "work.papers_missing": owes,
        "work.mend": must_fix,
        "approval.expired": case.status in WORKING
        and case.approval
        and _has_expired(case.approval),
        "work.chased": is_chased,
        "workbench.noted_order_first": case.orders_first and case.noted,
        "work.order_first": case.orders_first,
        "question.for_firm": page["asked_by"] == "utility" and case.waiting_on == "utility",
        "approval.until": approval and approval.valid_until,
        "approval.work_to_document": approval and approval.has_work and meaning == "work_done",
        f"approval.heading.{meaning}": approval
        and (meaning != "permit_to_build" or not approval.has_work),
        "approval.under_way": case.noted and approval and not approval.waits,
        "workbench.noted_for_firm": case.noted,
    }
    return StatusBox(
        "warning" if case.stage == "held" else colors[case.waiting_on],
        _first(labels) or f"waiting_on.{case.waiting_on}",
        _first(headings) or f"next.contractor.{case.status}",
        must_fix,
        case.status in WORKING and has_work(case),
    )


def _has_expired(approval: Approval) -> bool:
    return approval.valid_until is not None and approval.valid_until < clock.today()


def _first(candidates: Mapping[str, object]) -> str:
    return next((key for key, applies in candidates.items() if applies), "")
