"""Sandbox for converters that must open files: only the listed folders, and no network.

Landlock (Linux 5.13) restricts file access and a seccomp filter blocks sockets. Both apply to child
processes, and need no privileges, so they also work in a container.
"""

from __future__ import annotations

import ctypes
import os
import platform
import struct
from collections.abc import Iterable
from pathlib import Path

_LIBC = ctypes.CDLL(None, use_errno=True)
_CREATE_RULESET, _ADD_RULE, _RESTRICT_SELF = 444, 445, 446
"""Landlock's system call numbers, which are the same on every architecture."""
_QUERY_VERSION = 1
_PATH_BENEATH = 1
_EXECUTE, _READ_FILE, _READ_FOLDER, _MAKE_SOCKET = 1 << 0, 1 << 2, 1 << 3, 1 << 9
_NO_NEW_PRIVILEGES, _SET_SECCOMP = 38, 22
"""Option numbers of prctl(2)."""
_MODE_FILTER = 2
_ARCHITECTURES = {"x86_64": (0xC000003E, 41), "aarch64": (0xC00000B7, 198)}
"""Each architecture's seccomp identifier and its system call number for socket(2)."""
_IO_URING_SETUP = 425
"""io_uring is blocked because it could open connections that bypass the seccomp filter."""
_X32_SYSCALL_BASE = 0x40000000
"""The first system call number of the x32 ABI, which is blocked."""
_LOAD, _IS, _IS_AT_LEAST, _ANSWER = 0x20, 0x15, 0x35, 0x06
_ALLOWED, _REFUSED = 0x7FFF0000, 0x00050000 | 13
"""The seccomp filter's return values. A denied call fails with EACCES."""


def landlock_version() -> int:
    """Return the kernel's Landlock ABI version, or 0 if Landlock is unavailable."""
    return max(0, int(_LIBC.syscall(_CREATE_RULESET, None, 0, _QUERY_VERSION)))


def restrict_file_access(readable: Iterable[Path], writable: Path, sockets: Path) -> None:
    """Restrict this process to reading `readable`, writing `writable` and creating `sockets`.

    Readable paths that do not exist are skipped. Raises OSError if the kernel cannot enforce the
    restriction.
    """
    everything = (1 << (12 + min(landlock_version(), 3))) - 1
    rules = _call(_CREATE_RULESET, struct.pack("=Q", everything), 8, 0)
    for place in filter(Path.exists, readable):
        read = _EXECUTE | _READ_FILE | (_READ_FOLDER if place.is_dir() else 0)
        _allow(rules, place, read)
    _allow(rules, writable, everything)
    _allow(rules, sockets, _MAKE_SOCKET)
    _set_no_new_privileges()
    _call(_RESTRICT_SELF, rules, 0)
    os.close(rules)


def block_network() -> None:
    """Block this process from creating any socket other than a Unix domain socket."""
    architecture, socket = _ARCHITECTURES[platform.machine()]
    steps = [
        (_LOAD, 0, 0, 4),  # load the architecture
        (_IS, 0, 6, architecture),
        (_LOAD, 0, 0, 0),  # load the system call number
        (_IS, 4, 0, _IO_URING_SETUP),
        (_IS_AT_LEAST, 3, 0, _X32_SYSCALL_BASE),
        (_IS, 0, 3, socket),
        (_LOAD, 0, 0, 16),  # load the first argument: the address family
        (_IS, 1, 0, 1),  # AF_UNIX
        (_ANSWER, 0, 0, _REFUSED),
        (_ANSWER, 0, 0, _ALLOWED),
    ]
    program = ctypes.create_string_buffer(b"".join(struct.pack("=HBBI", *step) for step in steps))
    _set_no_new_privileges()
    described = struct.pack("HP", len(steps), ctypes.addressof(program))
    if _LIBC.prctl(_SET_SECCOMP, _MODE_FILTER, described, 0, 0):
        raise OSError(ctypes.get_errno(), "cannot install the seccomp filter")


def _allow(rules: int, place: Path, rights: int) -> None:
    opened = os.open(place, os.O_PATH | os.O_CLOEXEC)
    _call(_ADD_RULE, rules, _PATH_BENEATH, struct.pack("=Qi", rights, opened), 0)
    os.close(opened)


def _set_no_new_privileges() -> None:
    """Set no_new_privs, which Landlock and seccomp require of an unprivileged process."""
    if _LIBC.prctl(_NO_NEW_PRIVILEGES, 1, 0, 0, 0):
        raise OSError(ctypes.get_errno(), "cannot set no_new_privs")


def _call(number: int, *arguments: int | bytes) -> int:
    given = [each if isinstance(each, bytes) else ctypes.c_long(each) for each in arguments]
    answer = int(_LIBC.syscall(ctypes.c_long(number), *given))
    if answer < 0:
        raise OSError(ctypes.get_errno(), "cannot apply the Landlock rules")
    return answer
