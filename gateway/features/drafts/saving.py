"""Saving a step so that nothing is lost because somebody else has saved meanwhile."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Any

from gateway.platform.rpc import RemoteRefusal
from gateway.platform.session import Caller
from services.cases.contract.operations.drafts import CompareDraft, SaveForm
from services.cases.contract.operations.reading import GetCase
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.drafts import DraftComparison

Values = dict[str, Any]
ROUNDS = 3
"""How often others may save while one's own answers are held against theirs."""


@dataclass(frozen=True)
class Written:
    """What an open page sends: the answers, the version they were written on, and its own name."""

    case: CaseView
    version: int
    values: Values
    page: str = ""


@dataclass(frozen=True)
class Saved:
    """The draft after saving; `others` is what others wrote."""

    case: CaseView
    others: DraftComparison | None = None

    def unseen(self, values: Values) -> Values:
        """Of what a page sent, what it may show again: not fields that others have changed."""
        theirs = self.others.theirs if self.others else []
        return {name: value for name, value in values.items() if name not in theirs}


async def save(caller: Caller, written: Written, step: str = "all") -> CaseView:
    """Save what was typed, half and wrong too. Refuses StaleVersion, ActionNotOpen, InvalidForm."""
    return await caller.call(
        SaveForm(
            case_id=written.case.case_id,
            version=written.version,
            values=written.values,
            page=written.page,
        ),
        step=step,
    )


async def save_beside_others(caller: Caller, written: Written) -> Saved:
    """The same; what others have saved since stays, and what both changed is told, not decided.

    Refuses ActionNotOpen, InvalidForm, and StaleVersion when others save faster than one can
    compare.
    """
    try:
        return Saved(await save(caller, written))
    except RemoteRefusal as refusal:
        stale = refusal
    for attempt in range(ROUNDS):
        if stale.code != "StaleVersion":
            break
        others = await compare_with_saved(caller, written)
        try:
            now = await _take_in(caller, written, others, f"beside{attempt}")
        except RemoteRefusal as refusal:
            stale = refusal
        else:
            return Saved(now, others)
    raise stale


async def compare_with_saved(caller: Caller, written: Written) -> DraftComparison:
    """What was typed against what others have saved since."""
    return await caller.call(
        CompareDraft(
            case_id=written.case.case_id,
            version=written.version,
            values=written.values,
            page=written.page,
        )
    )


async def _take_in(
    caller: Caller, written: Written, others: DraftComparison, step: str
) -> CaseView:
    if not others.mine:
        return await caller.call(GetCase(case_id=written.case.case_id))
    mine = replace(written, version=others.version, values=others.mine)
    return await save(caller, mine, step)
