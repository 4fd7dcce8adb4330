"""Saves a form step and merges it with other users' concurrent changes."""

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
MAX_MERGE_ATTEMPTS = 3
"""Maximum merge attempts when other users save concurrently."""


@dataclass(frozen=True)
class PostedAnswers:
    """The answers posted by a form page, the draft version they are based on, and the page's id."""

    case: CaseView
    version: int
    values: Values
    page: str = ""


@dataclass(frozen=True)
class Saved:
    """The draft after saving. `others` holds other users' concurrent changes, if any."""

    case: CaseView
    others: DraftComparison | None = None

    def unseen(self, values: Values) -> Values:
        """Return the posted values without the fields that other users have changed."""
        theirs = self.others.theirs if self.others else []
        return {name: value for name, value in values.items() if name not in theirs}


async def save(caller: Caller, written: PostedAnswers, step: str = "all") -> CaseView:
    """Save answers, even incomplete ones. Raises StaleVersion, ActionNotOpen or InvalidForm."""
    return await caller.call(
        SaveForm(
            case_id=written.case.case_id,
            version=written.version,
            values=written.values,
            page=written.page,
        ),
        step=step,
    )


async def save_and_merge(caller: Caller, written: PostedAnswers) -> Saved:
    """Save answers, preserving other users' changes and reporting conflicts unresolved.

    Raises ActionNotOpen, InvalidForm, or StaleVersion if others save during every merge attempt.
    """
    try:
        return Saved(await save(caller, written))
    except RemoteRefusal as refusal:
        stale = refusal
    for attempt in range(MAX_MERGE_ATTEMPTS):
        if stale.code != "StaleVersion":
            break
        others = await compare_with_saved(caller, written)
        try:
            now = await _save_own_changes(caller, written, others, f"beside{attempt}")
        except RemoteRefusal as refusal:
            stale = refusal
        else:
            return Saved(now, others)
    raise stale


async def compare_with_saved(caller: Caller, written: PostedAnswers) -> DraftComparison:
    """Compare the posted answers with the changes that other users have saved since."""
    return await caller.call(
        CompareDraft(
            case_id=written.case.case_id,
            version=written.version,
            values=written.values,
            page=written.page,
        )
    )


async def _save_own_changes(
    caller: Caller, written: PostedAnswers, others: DraftComparison, step: str
) -> CaseView:
    if not others.mine:
        return await caller.call(GetCase(case_id=written.case.case_id))
    mine = replace(written, version=others.version, values=others.mine)
    return await save(caller, mine, step)
