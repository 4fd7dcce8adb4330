"""What an owner's link shows. It may be forwarded, so it has no person's name and no file."""

from __future__ import annotations

from services.cases.case.guarded import GuardedCase
from services.cases.case.visible import shared_fields
from services.cases.contract.types.owners import OwnerDecision, OwnerPage
from services.cases.domain.owner import Owner
from services.cases.domain.statuses import BEING_HANDLED
from services.cases.fees import charges
from services.cases.model import Case

MAX_ANSWERS = 10
"""Each answer is a journal entry and a mail."""


def may_answer(row: Case, owner: Owner) -> bool:
    is_ordered = bool(row.repair and row.repair.ordered_at)
    return row.status in BEING_HANDLED and not is_ordered and owner.answers < MAX_ANSWERS


def page_of(case: GuardedCase, owner: Owner) -> OwnerPage:
    """Build the page, without the text that is shielded from the parties."""
    row, repair = case.row, case.row.repair
    page = OwnerPage(
        case_id=row.id,
        number=row.number or "",
        type_title=row.type_title,
        summary=case.type.definition.summary,
        place=row.place,
        firm=row.firm.name,
        fee=None if repair else charges.of_case(case.work.session, row),
        status=row.status,
        noted=shared_fields(row)["noted"],
        state=owner.state,
        may_answer=may_answer(row, owner),
        description=row.form.get("description", "") if repair else "",
        respond_by=repair.respond_by if repair else None,
        repair_by=repair.repair_by if repair else None,
        decision=_decision(case),
    )
    return row.withheld.mask(page, "nb") if row.withheld else page


def _decision(case: GuardedCase) -> OwnerDecision | None:
    decision, repair = case.row.decision, case.row.repair
    made = repair if repair and repair.ordered_at else decision
    if made is None:
        return None
    return OwnerDecision(
        outcome=decision.outcome if decision else "order",
        text=made.text,
        conditions=decision.all_conditions if decision else [],
        legal_basis=made.legal_basis,
        appeal_until=made.appeal_until,
        appeal_weeks=case.type.definition.appeal_weeks,
        appeal_body=case.appeal_body,
    )
