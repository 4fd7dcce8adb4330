"""What a receipt, decision or acceptance says about the meaning of an approval."""

from __future__ import annotations

from collections.abc import Iterator

from services.cases.contract.types.approvals import Approval
from services.cases.contract.types.decisions import PermitSummary
from services.chassis.i18n import BoundTexts, last_day, show_date

BEFORE_MEANINGS = Approval(meaning="permit_to_build", waits=True, has_work=True)
"""What releases before 0.6 took every case for."""


def before_answer(approval: Approval, texts: BoundTexts) -> Iterator[str]:
    """Yield the receipt's sentences about what the applicant may do meanwhile."""
    if approval.waits:
        is_work = approval.meaning == "permit_to_build" or approval.has_work
        yield texts("receipt.not_permission" if is_work else "receipt.wait")
    elif approval.meaning == "work_done":
        yield texts("receipt.work_done")
    elif approval.meaning in ("permit_to_build", "permit_for_period"):
        yield texts("receipt.may_start")
    if approval.note:
        yield approval.note[texts.language]


def next_steps(permit: PermitSummary, texts: BoundTexts) -> Iterator[str]:
    """Yield what the approval allows, and the documentation and obligations that it demands."""
    approval, language = permit.approval or BEFORE_MEANINGS, texts.language
    if approval.valid_until:
        yield texts("decision.valid_until", day=show_date(approval.valid_until, language))
    elif approval.meaning in ("statement", "registration"):
        yield texts(f"decision.meaning.{approval.meaning}")
    if approval.note:
        yield approval.note[language]
    if permit.held_by:
        yield texts("decision.held", cases=", ".join(permit.held_by))
    if permit.start_by:
        yield texts("decision.start_by", day=show_date(last_day(permit.start_by), language))
    if demanded := [f"– {each}" for each in _documentation(permit, texts)]:
        lead = "decision.documentation" if approval.has_start else "decision.documentation_now"
        yield "\n".join([texts(lead), *demanded])
    for label, due_at, months in permit.duties:
        duty, day = label.get(language) or label["nb"], show_date(last_day(due_at), language)
        if months:
            yield texts("decision.recurring_duty", duty=duty, day=day, months=months)
        else:
            yield texts("decision.duty", duty=duty, day=day)


def _documentation(permit: PermitSummary, texts: BoundTexts) -> Iterator[str]:
    yield from (label[texts.language] for label in permit.documentation)
    if count := permit.conditions_to_document:
        numbers = f"1–{count}" if count > 1 else "1"
        yield texts("decision.document_conditions", numbers=numbers)
    if permit.optional_documentation:
        labels = ", ".join(label[texts.language] for label in permit.optional_documentation)
        yield texts("decision.document_optional", items=labels)
