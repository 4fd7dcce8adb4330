"""Acceptance of a notice, shared by the caseworker's action and automatic acceptance."""

from __future__ import annotations

from services.cases.case import completion_letter, done_report, letter_summary
from services.cases.case.locked import LockedCase
from services.cases.contract.events.completion import (
    DocumentationApproved,
    DutyDue,
    ItemDelivered,
    NoticeAccepted,
)
from services.cases.contract.events.life import CaseAssigned
from services.cases.contract.types.case_rules import RuleRef
from services.cases.contract.types.parties import PersonRef
from services.cases.domain.deadlines import lapses_at
from services.cases.store import completion
from services.chassis.messages import Actor
from services.chassis.norway import start_of_day


def accept(
    case: LockedCase,
    *,
    reason: str = "",
    rule: RuleRef | None = None,
) -> None:
    """Accept the notice as the case's actor; `rule` is set if the system does so.

    A caseworker who accepts an unassigned notice also takes it. A notice that reports its work as
    done is closed, and the caller must then end its orders.

    Raises RoleMissing, ActionNotOpen, and InvalidRequest for a question that is not confirmed.
    """
    case.ensure_open("accept_notice")
    row, actor = case.row, case.actor
    person = None if rule else PersonRef(person_id=actor.user_id, name=actor.name)
    take_if_unassigned(case)
    by_rule = {"rule": rule.model_dump()} if rule else {}
    case.apply("accept_notice", facts={"reason": reason, **by_rule})
    row.proposal = row.interim_due_at = None
    years = case.type.definition.lapse_years if case.may_lapse else None
    row.lapses_at = lapses_at(case.work.now, years)
    row.accepted_by_rule = rule
    done = done_report.find(case)
    if done:
        _complete(case, done, checked_by=person)
    remaining = (
        [each for each in case.after_approval.duties if not each.answered_at] if done else []
    )
    case.emit(
        NoticeAccepted,
        permit=letter_summary.permit(case, row.lapses_at),
        reason=reason,
        rule=rule,
        accepted_by=person,
        client=case.client,
        completed_on=done.completed_on if done else None,
        duties=[DutyDue(label=each.terms.label, due_at=each.due_at) for each in remaining],
    )
    if done:
        _close(case)
        completion_letter.order(case, closed_by=person.name if person else "")


def _complete(
    case: LockedCase, done: done_report.DoneWork, *, checked_by: PersonRef | None
) -> None:
    """Record the work as completed, with the form's files as its approved documentation.

    The case passes through `completion_reported`, so that reopening it returns it there.
    """
    row, work = case.row, case.work
    for item, document_ids in done.files.items():
        delivery = completion.get_or_add(work.session, row.id, item)
        delivery.status, delivery.document_ids, delivery.reason = "approved", document_ids, ""
        delivery.checked_at, delivery.checked_by = work.now, checked_by
        if document_ids:  # an item that is approved without a delivery is waived
            delivery.delivered_at, delivery.delivered_by = row.submitted_at, row.contact
            case.emit(ItemDelivered, item=item, document_ids=document_ids)
    facts = {"completed_on": done.completed_on.isoformat(), "reason": ""}
    case.apply("deliver_completion", facts=facts, actor=Actor.system("cases", row.utility))
    # Set after the transition, so that obligations run from today: the firm did not cause the wait.
    row.completed_on, row.started_at = done.completed_on, start_of_day(done.completed_on)
    row.lapses_at = None


def _close(case: LockedCase) -> None:
    system = Actor.system("cases", case.row.utility)
    case.apply("approve_documentation", facts={"reason": ""}, actor=system)
    case.emit(DocumentationApproved, reason="", on_acceptance=True)


def take_if_unassigned(case: LockedCase) -> None:
    """Assign an unassigned case to the caseworker who is about to finish it."""
    row, actor = case.row, case.actor
    if row.caseworker is None and actor.has("caseworker"):
        case.apply("assign", facts={"caseworker": actor.name})
        row.caseworker = PersonRef(person_id=actor.user_id, name=actor.name)
        case.emit(CaseAssigned, former=None, assigned_by=row.caseworker)
