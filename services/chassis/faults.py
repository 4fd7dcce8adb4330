"""Fault injection for crash tests: named points at which the process kills itself once.

Active only in the sandbox; in production a fault point is just a string comparison.
"""

import os
import signal
from pathlib import Path

from services.chassis.settings import settings


def point(name: str) -> None:
    """Kill the process with SIGKILL if the sandbox setting is `FAULT_POINT=name:flag_file`.

    The flag file is removed first, so the restarted process survives the same point.
    """
    wanted, _, flag = settings().fault_point.partition(":")
    if wanted != name or settings().environment != "sandbox":
        return
    try:
        Path(flag).unlink()
    except FileNotFoundError:
        return
    os.kill(os.getpid(), signal.SIGKILL)
