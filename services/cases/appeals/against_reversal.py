"""Appeals against a reversal, which are cases of their own and have no decision to be linked to."""

from __future__ import annotations

from typing import Any

from services.cases.appeals.annulment import annul
from services.cases.case import records
from services.cases.case.guarded import GuardedCase
from services.cases.case.locked import LockedCase
from services.cases.case.sweeping import lock_as_system
from services.cases.contract.events.appeals import AppealHandled
from services.cases.contract.types.decisions import Reversal
from services.cases.domain import lifecycle
from services.cases.model import Case
from services.cases.store import cases


def file(reversed_case: LockedCase, appeal: LockedCase) -> None:
    row = reversed_case.row
    appeal.note("appeal_reversal", {"number": row.number})
    at, reversal = _reversals(row)[-1]
    _change(row, at, reversal, appeal_ids=[*reversal.appeal_ids, appeal.row.id])


def list_pending(case: GuardedCase) -> list[str]:
    """Return the ids of the unsettled appeals against the case's reversals."""
    filed = (name for _, reversal in _reversals(case.row) for name in reversal.appeal_ids)
    ended = {None, *lifecycle.terminal("appeal")}
    return [name for name in filed if cases.get_status(case.work.session, name) not in ended]


def overturn(appeal: LockedCase, reason: str) -> None:
    """Apply a successful appeal to the reversal that it is against, if any.

    A decision that was made after the reversal is set aside, and the case is decided again.
    """
    row = appeal.find_followed_case()
    if row is None or not any(appeal.row.id in x.appeal_ids for _, x in _reversals(row)):
        return
    appeal.work.session.refresh(row, with_for_update=True)
    for at, reversal in _reversals(row):
        if appeal.row.id in reversal.appeal_ids:
            _change(row, at, reversal, is_overturned=True)
    case, facts = lock_as_system(appeal.work, row), {"reason": reason}
    event: dict[str, Any] = {"step": "overturned", "body": None}
    if lifecycle.is_open(case.context, "overturn_reversal"):
        case.apply("overturn_reversal", facts=facts)
        annul(case, AppealHandled, reason, record=records.of_step(case.last_step), **event)
    else:
        record = records.of_step(case.note("overturn_reversal", facts))
        case.mark_unread_for_staff()
        case.emit(AppealHandled, reason=reason, record=record, **event)


def _reversals(row: Case) -> list[tuple[int, Reversal]]:
    return [(at, x.reversal) for at, x in enumerate(row.earlier_decisions) if x.reversal]


def _change(row: Case, at: int, reversal: Reversal, **facts: Any) -> None:
    earlier = list(row.earlier_decisions)
    earlier[at] = earlier[at].model_copy(update={"reversal": reversal.model_copy(update=facts)})
    row.earlier_decisions = earlier
