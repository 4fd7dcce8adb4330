"""The link from a case to the case that its form names."""

from __future__ import annotations

from services.cases.appeals import against_reversal
from services.cases.appeals.steps import start_appeal_by_case
from services.cases.case.form_problems import find_reference_problems
from services.cases.case.locked import LockedCase
from services.cases.contract.errors import InvalidForm
from services.cases.contract.events.life import CaseFollowed
from services.cases.contract.types.parties import CaseLink
from services.cases.effects.refresh import change
from services.chassis.messages import FieldError


def lock_followed_case(case: LockedCase) -> LockedCase | None:
    """Lock the case that this case's form refers to; return None if there is none."""
    followed = case.find_followed_case()
    if followed is None:
        return None
    case.work.session.refresh(followed, with_for_update=True)
    return LockedCase(case.work, followed)


def refer_anew(case: LockedCase) -> None:
    """Follow a firm's correction of which case it has an effect on. Raises InvalidForm."""
    if not case.effect:
        return
    if problem := next(find_reference_problems(case, case.row.form), None):
        raise InvalidForm(errors=[FieldError(field="answers", code=problem.code)])
    if followed := lock_followed_case(case):
        refer(followed, case)


def refer(followed: LockedCase, case: LockedCase) -> None:
    """Record the new case in the timeline of the case that it refers to, and start an appeal there
    or publish `CaseFollowed`.
    """
    row = case.row
    facts = {"case_id": row.id, "number": row.number, "type_title": row.type_title}
    followed.note("refer", {**facts, "firm_id": row.firm_id})
    if case.effect:
        followers = dict.fromkeys([*followed.row.effects.followers, row.id])
        change(followed.row, followers=list(followers))
    if row.lifecycle == "appeal" and followed.can_be_appealed:
        start_appeal_by_case(followed, case)
    else:
        if row.lifecycle == "appeal" and followed.row.is_reversed:
            against_reversal.file(followed, case)
        link = CaseLink(case_id=row.id, number=row.number)
        followed.emit(CaseFollowed, following=link, following_title=row.type_title)
