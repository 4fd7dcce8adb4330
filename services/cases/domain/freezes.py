"""Rules for freeze windows (nedetid), the time intervals in which submissions are blocked."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime
from typing import Protocol

from services.cases.contract.types.enums import FreezeState, Switch
from services.cases.domain.deadlines import local_day
from services.chassis.norway import add_working_days, end_of_day

GRACE_WORKING_DAYS = 3
"""Working days that a firm gets after a freeze if its deadline fell within the freeze."""


class Window(Protocol):
    """The attributes of a freeze window that the rules need."""

    @property
    def starts_at(self) -> datetime: ...
    @property
    def ends_at(self) -> datetime: ...
    @property
    def announced_at(self) -> datetime: ...
    @property
    def cancelled_at(self) -> datetime | None: ...
    @property
    def blocks(self) -> list[Switch]: ...


def state_at(window: Window, at: datetime) -> FreezeState:
    """Return a freeze window's state at a given time; the interval is `[starts_at, ends_at)`."""
    if window.cancelled_at is not None:
        return "cancelled"
    if at >= window.ends_at:
        return "ended"
    if at >= window.starts_at:
        return "active"
    return "announced" if at >= window.announced_at else "planned"


def overlap(one: Window, other: Window) -> bool:
    """Return whether two freeze windows block the same action at the same time."""
    meets = one.starts_at < other.ends_at and other.starts_at < one.ends_at
    return meets and not set(one.blocks).isdisjoint(other.blocks)


def frozen_until(windows: Iterable[Window], at: datetime) -> dict[Switch, datetime]:
    """Return the actions blocked at `at`, each with the latest end of the windows that block it."""
    until: dict[Switch, datetime] = {}
    for window in windows:
        if state_at(window, at) == "active":
            for switch in window.blocks:
                until[switch] = max(window.ends_at, until.get(switch, window.ends_at))
    return until


def moved_due(due_at: datetime, windows: Iterable[Window]) -> datetime:
    """Move a firm's deadline that falls in a freeze on supplements to three working days after the
    freeze.
    """
    blocking = [w for w in windows if w.cancelled_at is None and "supplements" in w.blocks]
    for window in sorted(blocking, key=lambda w: w.starts_at):
        if window.starts_at < due_at <= window.ends_at:
            due_at = end_of_day(add_working_days(local_day(window.ends_at), GRACE_WORKING_DAYS))
    return due_at
