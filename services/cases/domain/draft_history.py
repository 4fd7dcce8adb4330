"""Reconstructs earlier versions of a draft by undoing the changes of each save."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Protocol

VERSION_GAP = timedelta(minutes=10)
"""Saves by one person less than this far apart are grouped into one restorable version."""


class Change(Protocol):
    """One save of a draft, with the old and new values of the changed fields."""

    @property
    def at(self) -> datetime: ...
    @property
    def by_id(self) -> str: ...
    @property
    def page(self) -> str: ...
    @property
    def before(self) -> Mapping[str, Any]: ...
    @property
    def after(self) -> Mapping[str, Any]: ...


def form_before(form: Mapping[str, Any], changes: Sequence[Change]) -> dict[str, Any]:
    """Return a form's answers as they were before `changes`, which must include every save up to
    now.
    """
    earlier = dict(form)
    for change in reversed(changes):
        earlier |= change.before
    return {name: value for name, value in earlier.items() if value is not None}


def form_on_page[C: Change](
    form: Mapping[str, Any], changes: Sequence[C], page: str
) -> tuple[dict[str, Any], list[C]]:
    """Return the draft's answers as one browser page shows them, and the saves made from other
    pages since it loaded.
    """
    shown = form_before(form, changes)
    own = [change for change in changes if page and change.page == page]
    for change in own:
        shown |= change.after
    return shown, [change for change in changes if change not in own]


def group_into_versions[C: Change](changes: Sequence[C]) -> list[list[C]]:
    """Group saves into restorable versions, oldest first."""
    groups: list[list[C]] = []
    for change in changes:
        last = groups[-1][-1] if groups else None
        if last and last.by_id == change.by_id and change.at - last.at < VERSION_GAP:
            groups[-1].append(change)
        else:
            groups.append([change])
    return groups
