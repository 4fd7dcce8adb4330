"""Three-way merge of two users' concurrent edits to a draft."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Any

Values = Mapping[str, Any]


@dataclass(frozen=True)
class Merge:
    """Result of a merge: `mine` can be saved as is; `conflicts` names fields that both sides
    changed differently.
    """

    mine: dict[str, Any]
    conflicts: tuple[str, ...]


def merge(base: Values, mine: Values, theirs: Values, attachments: Collection[str] = ()) -> Merge:
    """Merge two sets of answers field by field against their common `base`.

    `mine` holds the caller's submitted fields, with None for a cleared field. A value equal to
    `base` is not a change, even if it differs from `theirs`. Attachment fields never conflict: both
    sides' files are retained.
    """
    changed = {
        name: _merge_files(base.get(name), value, theirs.get(name))
        if name in attachments
        else value
        for name, value in mine.items()
        if value != base.get(name)
    }
    conflicts = tuple(
        name
        for name, value in changed.items()
        if name not in attachments and theirs.get(name) not in (base.get(name), value)
    )
    free = {
        name: value
        for name, value in changed.items()
        if name not in conflicts and theirs.get(name) != value
    }
    return Merge(free, conflicts)


def _merge_files(
    base: list[str] | None, mine: list[str] | None, theirs: list[str] | None
) -> list[str] | None:
    """Apply the caller's file additions and removals to the current list of files."""
    before, now, own = base or [], theirs or [], mine or []
    stay = [each for each in now if each in own or each not in before]
    return [*stay, *(each for each in own if each not in before and each not in stay)] or None
