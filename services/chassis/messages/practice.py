"""Codes of practice utilities: private training environments, one per user.

The code is the training utility's code plus a unique hex suffix, so any process can recognise a
practice without having received an event about it.
"""

from __future__ import annotations

import re

_PRACTICE = re.compile(r"([a-z][a-z0-9]*)-[0-9a-f]{12}")
_DIGITS = 12


def practice_code(training: str, id: str) -> str:
    """Return the code for a new practice under the `training` utility; `id` is a fresh id."""
    return f"{training}-{id[-_DIGITS:]}"


def is_practice(utility: str) -> bool:
    """Return whether the utility is a training environment: no messages, calls or statistics."""
    return _PRACTICE.fullmatch(utility) is not None


def utility_shown(utility: str) -> str:
    """Return the utility whose name and portals a training environment uses; else `utility`."""
    practice = _PRACTICE.fullmatch(utility)
    return practice[1] if practice else utility
