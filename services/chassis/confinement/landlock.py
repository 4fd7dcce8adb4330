"""Restriction of file access to given paths, with Landlock (Linux 5.13)."""

from __future__ import annotations

import ctypes
import os
import struct
from collections.abc import Iterable
from pathlib import Path

_LIBC = ctypes.CDLL(None, use_errno=True)
_CREATE_RULESET, _ADD_RULE, _RESTRICT_SELF = 444, 445, 446
"""Landlock's system call numbers, which are the same on every architecture."""
_QUERY_VERSION = 1
_PATH_BENEATH = 1
_EXECUTE, _READ_FILE, _READ_FOLDER = 1 << 0, 1 << 2, 1 << 3
_NO_NEW_PRIVILEGES = 38
"""The option of prctl(2) that Landlock requires of an unprivileged process."""


def version() -> int:
    """Return the kernel's Landlock ABI version, or 0 if Landlock is unavailable."""
    return max(0, int(_LIBC.syscall(_CREATE_RULESET, None, 0, _QUERY_VERSION)))


def restrict(readable: Iterable[Path], writable: Iterable[Path]) -> None:
    """Deny this process every other path. Readable paths that do not exist are skipped.

    Raises OSError if the kernel refuses.
    """
    everything = (1 << (12 + min(version(), 3))) - 1
    rules = _call(_CREATE_RULESET, struct.pack("=Q", everything), 8, 0)
    for place in filter(Path.exists, readable):
        _allow(rules, place, _EXECUTE | _READ_FILE | (_READ_FOLDER if place.is_dir() else 0))
    for place in writable:
        _allow(rules, place, everything)
    _LIBC.prctl(_NO_NEW_PRIVILEGES, 1, 0, 0, 0)
    _call(_RESTRICT_SELF, rules, 0)
    os.close(rules)


def _allow(rules: int, place: Path, rights: int) -> None:
    opened = os.open(place, os.O_PATH | os.O_CLOEXEC)
    _call(_ADD_RULE, rules, _PATH_BENEATH, struct.pack("=Qi", rights, opened), 0)
    os.close(opened)


def _call(number: int, *arguments: int | bytes) -> int:
    given = [each if isinstance(each, bytes) else ctypes.c_long(each) for each in arguments]
    answer = int(_LIBC.syscall(ctypes.c_long(number), *given))
    if answer < 0:
        raise OSError(ctypes.get_errno(), "cannot apply the Landlock rules")
    return answer
