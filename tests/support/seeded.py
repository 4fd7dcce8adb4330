"""Test data that is unique within a running system and the same in every run of a test.

Each value is derived from the test's id and from how many values that test has drawn. It does not
depend on which other tests run, in which order, or in which of the test processes.
"""

from __future__ import annotations

import fcntl
import os
from collections import Counter
from functools import cache
from multiprocessing import current_process
from pathlib import Path
from random import Random
from threading import Lock

from deploy.local.description import VARIABLE

LETTERS = "bcdfghjkmnpqrtvwxz"
"""The alphabet of generated words.

It has no digits, which could be mistaken for personal data, and no vowels, to avoid real words.
"""

_NO_TEST = os.urandom(16).hex()
"""A random seed for benchmarks and scripts, which have no test id and may reuse a system."""
_SHARED_SYSTEM = os.environ.get(VARIABLE, "")
_drawn: Counter[str] = Counter()
_lock = Lock()


def word(length: int = 8) -> str:
    """Return lower-case consonants, safe in free text, searches, addresses and codes."""
    return "".join(generator().choices(LETTERS, k=length))


def digits(length: int) -> str:
    """Return exactly that many digits. Use `word` in free text."""
    return f"{generator().randrange(10**length):0{length}d}"


def mobile() -> str:
    """Return a valid Norwegian mobile number."""
    return f"+479{digits(7)}"


def identifier() -> str:
    """Return 32 hex digits, for ids and idempotency keys.

    Those of one test sort in the order they were drawn, and before every id the product makes.
    """
    seed, number = _next_draw()
    test, tail = Random(seed).getrandbits(48), Random(f"{seed} {number}").getrandbits(40)
    return f"00{test:012x}{number:08x}{tail:010x}"


def client_address() -> str:
    """Return an IP address for the clients of the current test file.

    The shared portal takes it from `X-Forwarded-For`, so what its gateway counts in memory for
    each address, such as emergency reports, does not carry over to the next file.
    """
    file = os.environ.get("PYTEST_CURRENT_TEST", "").partition("::")[0]
    return "198.18.{}.{}".format(*Random(file).randbytes(2))


def generator() -> Random:
    """Return a new seeded generator, for values of any other shape."""
    seed, number = _next_draw()
    return Random(f"{seed} {number}")


def _next_draw() -> tuple[str, int]:
    """Return the current test's seed and the number of this draw; safe to call from threads.

    The process name separates a test from the `multiprocessing` children that it starts.
    """
    test = os.environ.get("PYTEST_CURRENT_TEST", "").rpartition(" ")[0] or _NO_TEST
    with _lock:
        _drawn[test] += 1
        return f"{_run_number()} {current_process().name} {test}", _drawn[test]


@cache
def _run_number() -> int:
    """Count the earlier test processes that used the system named by TESTBED; their data remain."""
    if not _SHARED_SYSTEM:
        return 0
    with Path(_SHARED_SYSTEM).with_name("test-runs").open("ab") as runs:
        fcntl.flock(runs, fcntl.LOCK_EX)
        earlier = runs.seek(0, os.SEEK_END)
        runs.write(b".")
    return earlier
