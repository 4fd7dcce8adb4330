"""Operations on appeals on paper that have not reached the decision that they contest.

Release 0.4 registered such appeals without changing the decided case.
"""

from __future__ import annotations

from dataclasses import replace

from services.cases.appeals.steps import contests, handle_appeal, start_appeal_by_case
from services.cases.case.guarded import GuardedCase
from services.cases.case.locked import LockedCase
from services.cases.case.versions import token_of
from services.cases.contract.errors import ActionNotOpen, NothingToAppeal
from services.cases.contract.operations.staff_cases import LinkAppeal, ListUnlinkedAppeals
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.parties import CaseLink
from services.cases.contract.types.registration import UnlinkedAppeal, UnlinkedAppeals
from services.cases.effects.references import lock_followed_case
from services.cases.store import paper_appeals
from services.chassis.db.work import Work


def list_unlinked_appeals(_request: ListUnlinkedAppeals, work: Work) -> UnlinkedAppeals:
    items = []
    for row in paper_appeals.list_unlinked(work):
        case = GuardedCase(work, row)
        decided = case.find_followed_case()
        items.append(
            UnlinkedAppeal(
                version_token=token_of(row),
                appeal=CaseLink(case_id=row.id, number=row.number),
                received_at=row.begun_at,
                contested_number=row.by_role[paper_appeals.REFERENCE],
                can_be_linked=decided is not None and contests(row, GuardedCase(work, decided)),
                is_overturned=row.status == "closed",
            )
        )
    return UnlinkedAppeals(items=items)


def link_appeal(request: LinkAppeal, work: Work) -> CaseView:
    """Raises CaseNotFound, ActionNotOpen, NothingToAppeal, RoleMissing."""
    case = LockedCase.load(work, request.case_id)
    row = case.row
    if row not in paper_appeals.list_unlinked(work):
        raise ActionNotOpen(action="link_appeal", status=row.status, reason="status")
    if request.settled_elsewhere:
        case.note("settle_unlinked_appeal", {})
        work.record("appeal_settled_elsewhere", chain=f"case:{row.id}", facts={})
        return case.view()
    decided = lock_followed_case(case)
    if decided is None or not contests(row, decided):
        raise NothingToAppeal
    start_appeal_by_case(decided, case)
    if row.status in ("appealed", "closed") and decided.row.appeal:  # already forwarded or won
        decided.row.appeal = decided.row.appeal.model_copy(update={"state": "sent_on"})
    if row.status == "closed":
        decided.registered = None
        decided.stored_context = replace(decided.stored_context, appeal_case_open=False)
        reason = f"{row.type_title['nb']} {row.number}"
        handle_appeal(decided, "overturn_decision", "overturned", reason, settled_at=work.now)
    return case.view()
