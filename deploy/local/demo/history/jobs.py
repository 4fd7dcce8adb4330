"""The messages between the history's main process and its workers."""

from __future__ import annotations

import os
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from services.chassis import clock
from services.chassis.messages import Envelope


@dataclass(frozen=True)
class Job:
    """Call the worker's method of that name with its clock set to `at`."""

    method: str
    at: datetime
    arguments: tuple[Any, ...] = ()


@dataclass(frozen=True)
class Result:
    """What the method returned, and the events committed since the previous job."""

    value: Any = None
    events: list[Envelope] = field(default_factory=list)


def set_clock(at: datetime) -> None:
    """Let this process's clock run from `at`; it refuses to be read outside the sandbox."""
    moved = float(os.environ.get("CLOCK_OFFSET") or 0)
    os.environ["CLOCK_OFFSET"] = str(moved + (at - clock.now()).total_seconds())
