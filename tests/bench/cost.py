"""Benchmark the CPU time of a registered case, API reads and live pages, against a reference.

The reference is the latest release, or the checkout that `REFERENCE` names. Both instances do the
same work at the same time, so that a change in the machine's speed affects both.
"""

from __future__ import annotations

import asyncio
import contextlib
import os
import statistics
import tempfile
import time
from collections import defaultdict
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from deploy.local.description import Description
from deploy.local.paths import TRAVERSABLE_MODE
from deploy.local.testbed import Testbed
from tests.bench import many_users, users
from tests.bench.growing import demo_crowd
from tests.bench.many_cases import copy_cases
from tests.bench.processor_time import by_process
from tests.bench.report import Result
from tests.bench.submit import DRAIN_SECONDS, database, waiting_work
from tests.bench.workloads import WORKLOADS, Firm, Workload
from tests.journeys.conftest import STAFF
from tests.journeys.visitor import Visitor
from tests.releases.source import RELEASES, runnable

ROUNDS = 5
IDLE_SECONDS = 60.0
"""A shorter sample would catch the tasks that run every minute in one instance only."""
SHARE = 1.05
"""The most that each figure may be, relative to the reference."""
USERS, CASES, BROWSING_SECONDS = 50, 20_000, 60.0
STAND_INS = "sandbox"
"""The process that stands in for the providers. It is not part of the portal."""
UNARCHIVED = """
SELECT count(*) FROM document LEFT JOIN archive_entry entry ON entry.document_id = document.id
WHERE (letter = 'receipt' OR record = 'application') AND sent_at >= current_date
    AND coalesce(entry.state, 'waiting') = 'waiting'
"""
Cost = dict[str, float]
"""Milliseconds of processor time by process."""


@contextlib.contextmanager
def reference_instance() -> Iterator[Description]:
    with tempfile.TemporaryDirectory(prefix="entreprenorportalen-reference-") as folder:
        Path(folder).chmod(TRAVERSABLE_MODE)
        named = os.environ.get("REFERENCE")
        source = Path(named).resolve() if named else runnable(RELEASES[-1], Path(folder, "source"))
        with Testbed(release=source) as testbed:
            yield testbed.here


def start_archiving(testbed: Description) -> None:
    """Hand entries over to the archive folder, which also makes the portal render their PDFs."""
    with Visitor(testbed, "operator", compares=False) as archivist:
        archivist.log_in_anew(*STAFF["archivist"])
        archivist.request_json("PUT", "/operator/archive/settings", json={"since": "2020-01-01"})


def drain(testbed: Description) -> None:
    """Wait for the background work. Polling is rare, because its cost is measured too."""
    for _ in range(int(DRAIN_SECONDS)):
        with database(testbed, "documents") as cursor:
            cursor.execute(UNARCHIVED)
            if cursor.fetchone()[0] == 0 and waiting_work(testbed) == 0:
                return
        time.sleep(2)
    raise TimeoutError("the background work")


def idle_costs(*testbeds: Description) -> list[Cost]:
    """Return each process's CPU milliseconds per idle second, measured in the same minute."""
    starts = list(map(by_process, testbeds))
    time.sleep(IDLE_SECONDS)
    return [
        {name: (used - before[name]) / IDLE_SECONDS for name, used in by_process(testbed).items()}
        for testbed, before in zip(testbeds, starts, strict=True)
    ]


def round_cost(workload: Workload, firm: Firm, idle: Cost) -> Cost:
    """Return the CPU time per unit of work, less the idle consumption."""
    before, started = by_process(firm.testbed), time.perf_counter()
    workload.run(firm)
    drain(firm.testbed)
    seconds = time.perf_counter() - started
    return {
        name: (used - before[name] - idle[name] * seconds) / workload.times
        for name, used in by_process(firm.testbed).items()
    }


def total(cost: Cost) -> float:
    return sum(used for name, used in cost.items() if name != STAND_INS)


def _compare(workload: Workload, firms: dict[str, Firm], idle: dict[str, Cost]) -> Result:
    """Measure both versions at once, after one round of warm-up."""

    def cost_of(name: str) -> tuple[str, Cost]:
        return name, round_cost(workload, firms[name], idle[name])

    with ThreadPoolExecutor(len(firms)) as pool:
        turns = [dict(pool.map(cost_of, firms)) for _ in range(ROUNDS + 1)][1:]
    shares = [total(turn["ours"]) / total(turn["reference"]) for turn in turns]
    ours, reference = (statistics.median(total(turn[name]) for turn in turns) for name in firms)
    series = defaultdict(list)
    for turn in turns:
        for name, cost in turn.items():
            for process, used in cost.items():
                series[f"{process}, {name}"].append(used)
    share = statistics.median(shares)
    return Result(
        f"processor time of {workload.name}",
        f"<= {SHARE:.0%} of the reference",
        f"{ours:.1f} ms, {share:.0%} ({min(shares):.0%} to {max(shares):.0%})"
        f" of the reference's {reference:.1f} ms",
        share <= SHARE,
        {name: used for name, used in series.items() if statistics.median(used) >= ours / 100},
    )


def _compare_pages(firms: dict[str, Firm], idle: dict[str, Cost]) -> Result:
    """Let the same users browse both versions at once, as in the `users` benchmark."""
    loads = []
    for firm in firms.values():
        crowd = demo_crowd(firm.testbed)
        copy_cases(firm.testbed.superuser_url, "cases", crowd, 0, CASES)
        people = many_users.sign_in(firm.testbed, crowd, USERS)
        loads.append(users.load(firm.testbed, people, BROWSING_SECONDS))

    async def browse() -> list[users.Run]:
        return await asyncio.gather(*loads)

    costs = {}
    for name, run in zip(firms, asyncio.run(browse()), strict=True):
        assert not run.failures, run.failures
        costs[name] = {
            process: (run.processor_ms[process] - used * BROWSING_SECONDS) / len(run.all_latencies)
            for process, used in idle[name].items()
        }
    ours, reference = map(total, costs.values())
    return Result(
        "processor time of a page with its live stream",
        f"<= {SHARE:.0%} of the reference",
        f"{ours:.1f} ms, {ours / reference:.0%} of the reference's {reference:.1f} ms",
        ours <= SHARE * reference,
        {
            f"{x}, {name}": [ms]
            for name in costs
            for x, ms in costs[name].items()
            if ms >= ours / 100
        },
    )


def _idle_result(idle: dict[str, Cost]) -> Result:
    cores = {name: total(cost) / 1000 for name, cost in idle.items()}
    return Result(
        "processor time of the idle portal",
        f"<= {SHARE:.0%} of the reference",
        " / ".join(f"{name} {value:.1%}" for name, value in cores.items()),
        cores["ours"] <= SHARE * cores["reference"],
        {f"{x}, {name}": [ms / 10] for name in idle for x, ms in idle[name].items()},
        unit="%",
    )


def measure() -> list[Result]:
    """Compare this checkout with the reference, each in a new instance that is then filled."""
    with Testbed() as ours, reference_instance() as reference:
        firms = {"ours": Firm(ours.here), "reference": Firm(reference)}
        for firm in firms.values():
            start_archiving(firm.testbed)
            drain(firm.testbed)
        idle = dict(zip(firms, idle_costs(ours.here, reference), strict=True))
        return [
            *(_compare(workload, firms, idle) for workload in WORKLOADS),
            _compare_pages(firms, idle),
            _idle_result(idle),
        ]
