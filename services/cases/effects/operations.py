"""Operations by which staff let held work go on, and end or restore a permit."""

from __future__ import annotations

from typing import Any

from services.cases.case import records
from services.cases.case.locked import LockedCase
from services.cases.contract.operations.effects import EndPermit, ReleaseHold, RestorePermit
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.effects import CaseEffect
from services.cases.effects.refresh import change, refresh
from services.chassis.db.work import Work


def release_hold(request: ReleaseHold, work: Work) -> CaseView:
    """Raises CaseNotFound, RoleMissing, ActionNotOpen."""
    case = LockedCase.load(work, request.case_id)
    effects = case.row.effects
    return _apply(case, request, released=[*effects.released, *(x.key for x in effects.holds)])


def end_permit(request: EndPermit, work: Work) -> CaseView:
    """Raises CaseNotFound, RoleMissing, ActionNotOpen, and InvalidRequest for a question."""
    case = LockedCase.load(work, request.case_id)
    ended = CaseEffect(
        effect="ends",
        state="applies",
        at=work.now,
        round=len(case.row.earlier_decisions),
        reason=request.reason,
    )
    return _apply(case, request, ended=ended)


def restore_permit(request: RestorePermit, work: Work) -> CaseView:
    """Raises CaseNotFound, RoleMissing, ActionNotOpen."""
    return _apply(LockedCase.load(work, request.case_id), request, ended=None)


def _apply(
    case: LockedCase, request: ReleaseHold | EndPermit | RestorePermit, **facts: Any
) -> CaseView:
    case.apply(request.action, facts={"reason": request.reason})
    change(case.row, **facts)
    refresh(case, records.of_step(case.last_step))
    return case.view()
