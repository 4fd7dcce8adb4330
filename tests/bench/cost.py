"""Benchmark the CPU time of a registered case, a read and a list page, against a reference.

The reference is the latest release, or the checkout that `REFERENCE` names. Both instances run at
the same time and are measured in alternation.
"""

from __future__ import annotations

import contextlib
import os
import statistics
import tempfile
import time
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path

from deploy.local.description import Description
from deploy.local.paths import TRAVERSABLE_MODE
from deploy.local.testbed import Testbed
from tests.bench.processor_time import by_process
from tests.bench.report import Result
from tests.bench.submit import DRAIN_SECONDS, waiting_work
from tests.bench.workloads import WORKLOADS, Firm, Workload
from tests.releases.source import RELEASES, runnable
from tests.support.waiting import until

ROUNDS = 5
IDLE_SECONDS = 15.0
SHARE, IDLE_SHARE = 0.65, 0.04
STAND_INS = "sandbox"
"""The process that stands in for the providers. It is not part of the portal."""
Cost = dict[str, float]
"""Milliseconds of processor time by process."""


@contextlib.contextmanager
def _reference() -> Iterator[Description]:
    with tempfile.TemporaryDirectory(prefix="entreprenorportalen-reference-") as folder:
        Path(folder).chmod(TRAVERSABLE_MODE)
        named = os.environ.get("REFERENCE")
        source = Path(named).resolve() if named else runnable(RELEASES[-1], Path(folder, "source"))
        with Testbed(release=source) as testbed:
            yield testbed.here


def _drain(testbed: Description) -> None:
    until(lambda: waiting_work(testbed) == 0, within=DRAIN_SECONDS, what="the background work")


def _idle(testbed: Description) -> Cost:
    """Return each process's CPU milliseconds per idle second."""
    before = by_process(testbed)
    time.sleep(IDLE_SECONDS)
    return {
        name: (used - before[name]) / IDLE_SECONDS for name, used in by_process(testbed).items()
    }


def _round(workload: Workload, firm: Firm, idle: Cost) -> Cost:
    """Return the CPU time per unit of work, less the idle consumption."""
    before, started = by_process(firm.testbed), time.perf_counter()
    workload.run(firm)
    _drain(firm.testbed)
    seconds = time.perf_counter() - started
    return {
        name: (used - before[name] - idle[name] * seconds) / workload.times
        for name, used in by_process(firm.testbed).items()
    }


def _total(cost: Cost) -> float:
    return sum(used for name, used in cost.items() if name != STAND_INS)


def _compare(workload: Workload, firms: dict[str, Firm], idle: dict[str, Cost]) -> Result:
    """Measure both versions in alternation, after one round of warm-up."""
    turns = [
        {name: _round(workload, firm, idle[name]) for name, firm in firms.items()}
        for _ in range(ROUNDS + 1)
    ][1:]
    shares = [_total(turn["ours"]) / _total(turn["reference"]) for turn in turns]
    ours, reference = (statistics.median(_total(turn[name]) for turn in turns) for name in firms)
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


def _idle_result(idle: dict[str, Cost]) -> Result:
    cores = {name: _total(cost) / 1000 for name, cost in idle.items()}
    return Result(
        "processor time of the idle portal",
        f"<= {IDLE_SHARE:.0%} of a core",
        " / ".join(f"{name} {value:.1%}" for name, value in cores.items()),
        cores["ours"] <= IDLE_SHARE,
        {name: [value * 100] for name, value in cores.items()},
        unit="%",
    )


def measure(testbed: Description) -> list[Result]:
    """Compare this checkout with the reference."""
    with _reference() as reference:
        firms = {"ours": Firm(testbed), "reference": Firm(reference)}
        for firm in firms.values():
            _drain(firm.testbed)
        idle = {name: _idle(firm.testbed) for name, firm in firms.items()}
        return [*(_compare(workload, firms, idle) for workload in WORKLOADS), _idle_result(idle)]
