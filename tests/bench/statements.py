"""Count the SQL statements and commits of a registered case, from PostgreSQL's own log.

A burst of cases is followed until their mails, PDFs and archive hand-overs are done. What the idle
portal runs in the same time is subtracted.
"""

from __future__ import annotations

import re
import time
from collections import Counter
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

from deploy.local.description import Description
from deploy.local.testbed import Testbed
from tests.bench.cost import drain, reference_instance, start_archiving
from tests.bench.report import Result
from tests.bench.submit import database
from tests.bench.workloads import REGISTRATION, Firm

BURST, ROUNDS, SECONDS = 20, 3, 20.0
MOST = {"statements": 90, "commits": 10}
_LOGGED = re.compile(r"^\S+ \S+ UTC (\w+)@(\w+) LOG:  statement: (.*)$", re.MULTILINE)


def _count(testbed: Description, work: Callable[[], None]) -> Counter[tuple[str, str]]:
    """Count by kind and database for `SECONDS`, in which the work must end."""
    log = Path(testbed.data_dir, "logs", "postgres.log")
    offset, end = log.stat().st_size, time.monotonic() + SECONDS
    work()
    drain(testbed)
    time.sleep(end - time.monotonic())
    counts: Counter[tuple[str, str]] = Counter()
    for user, name, sql in _LOGGED.findall(log.read_bytes()[offset:].decode(errors="replace")):
        if user not in testbed.superuser_url.partition("@")[0].partition("//")[2].split(":"):
            counts["statements", name] += 1 + sql.count(";EXECUTE ")
            counts["commits", name] += sql == "COMMIT"
    return counts


def _per_case(testbed: Description) -> dict[tuple[str, str], float]:
    firm, burst = Firm(testbed), replace(REGISTRATION, times=BURST)
    start_archiving(testbed)
    burst.run(firm)  # warm-up
    drain(testbed)
    with database(testbed, "cases") as cursor:
        cursor.execute("ALTER SYSTEM SET log_statement = 'all'")
        cursor.execute("SELECT pg_reload_conf()")
    counts: Counter[tuple[str, str]] = Counter()
    for _ in range(ROUNDS):
        counts.update(_count(testbed, lambda: burst.run(firm)))
        counts.subtract(_count(testbed, lambda: None))
    return {key: count / BURST / ROUNDS for key, count in sorted(counts.items())}


def measure() -> list[Result]:
    """Measure this checkout and the reference, one after the other."""
    with Testbed() as testbed:
        ours = _per_case(testbed.here)
    with reference_instance() as reference:
        theirs = _per_case(reference)
    results = []
    for kind, most in MOST.items():
        own, other = (
            {db: n for (x, db), n in each.items() if x == kind} for each in (ours, theirs)
        )
        total = sum(own.values())
        results.append(
            Result(
                f"{kind} of a registered case in a burst of {BURST}",
                f"<= {most}",
                f"{total:.1f}; the reference has {sum(other.values()):.1f}",
                total <= most,
                {name: [count] for name, count in own.items()},
                unit="",
            )
        )
    return results
