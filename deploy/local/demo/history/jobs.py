"""The messages between the demo history's main process and its worker processes."""

from __future__ import annotations

import os
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from services.chassis import clock
from services.chassis.messages import Envelope


@dataclass(frozen=True)
class Job:
    """A request to call the worker method named `method`, with the clock set to `at`."""

    method: str
    at: datetime
    arguments: tuple[Any, ...] = ()


@dataclass(frozen=True)
class Result:
    """A job's return value, and the events committed since the previous job."""

    value: Any = None
    events: list[Envelope] = field(default_factory=list)


def set_clock(at: datetime) -> None:
    """Set this process's clock to `at` through CLOCK_OFFSET, which only the sandbox allows."""
    moved = float(os.environ.get("CLOCK_OFFSET") or 0)
    os.environ["CLOCK_OFFSET"] = str(moved + (at - clock.now()).total_seconds())
