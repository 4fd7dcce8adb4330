"""Protection of a process's memory from other processes of the same user."""

from __future__ import annotations

import ctypes

SET_DUMPABLE = 4
"""The prctl(2) option PR_SET_DUMPABLE. The flag is reset on exec."""


def keep_memory_private() -> None:
    """Prevent every user but root from reading or changing this process's memory."""
    if ctypes.CDLL(None).prctl(SET_DUMPABLE, 0):
        raise OSError("cannot make the process non-dumpable")
