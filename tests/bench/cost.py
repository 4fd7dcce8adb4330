"""Benchmark the CPU time of one case, including its events, receipt, mail and audit log.

A water-meter notice (VMAL) is created, filled in and submitted over the API. `REFERENCE` names
another checkout of this repository, whose instance is measured in alternation on the same machine.
Bursts then measure the submissions per second of each.
"""

from __future__ import annotations

import asyncio
import contextlib
import os
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from deploy.local.description import Description
from deploy.local.paths import TRAVERSABLE_MODE, DataFolder
from deploy.local.ports import assign
from deploy.local.server_folders import remove_moved
from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.files import read_types
from tests.bench import submit
from tests.bench.people import IGNORED
from tests.bench.processor_time import by_process
from tests.bench.report import Result
from tests.bench.submit import DRAIN_SECONDS, TYPE, waiting_work
from tests.journeys.conftest import FIRM_ADMIN
from tests.journeys.visitor import Visitor
from tests.support.case_forms import complete
from tests.support.waiting import until

ROUNDS, CASES, AT_ONCE = 3, 60, 2
IDLE_SECONDS = 15.0
SHARE, IDLE_SHARE, SPEED_UP = 0.4, 0.04, 2.0
DRAFTS = 3000
"""More drafts than one burst can submit."""
Cost = dict[str, float]
"""Milliseconds of processor time by process."""


@contextlib.contextmanager
def _instance_of(checkout: Path) -> Iterator[Description]:
    """Run an instance from another checkout."""
    with tempfile.TemporaryDirectory(prefix="entreprenorportalen-bench-") as folder:
        Path(folder).chmod(TRAVERSABLE_MODE)
        data, ports = DataFolder(Path(folder)), assign(("port", "sandbox"), {}, ())
        supervisor = subprocess.Popen(
            [sys.executable, "-m", "deploy.local", "up", "--silent"],
            cwd=checkout,
            env={
                **os.environ,
                "DATA": str(data.root),
                "DEMO": "small",
                "PORT": str(ports["port"]),
                "SANDBOX_PORT": str(ports["sandbox"]),
            },
            stdin=subprocess.DEVNULL,
            stdout=subprocess.DEVNULL,
            start_new_session=True,
        )
        try:
            until(data.ready.exists, within=240, what="the reference ready")
            yield Description.read_from(data.description)
        finally:
            supervisor.terminate()
            supervisor.wait()
            remove_moved(data)


def _session(bed: Description) -> dict[str, str]:
    """Log in as the firm's administrator and return the cookies."""
    with Visitor(bed, compares=False) as firm:
        firm.log_in_anew(*FIRM_ADMIN)
        return firm.cookies


def _register(bed: Description, cookies: dict[str, str], times: int) -> None:
    """Create and submit `times` notices sequentially."""
    kind = next(k for k in map(CaseType, read_types()) if k.definition.code == TYPE)
    with Visitor(bed, cookies=cookies, compares=False) as firm:
        for _ in range(times):
            case = firm.post("/cases", {"type": TYPE})
            form = {"version": case["version"], "values": complete(kind)}
            firm.did("PATCH", f"/cases/{case['case_id']}/form", json=form)
            firm.act(case["case_id"], "submit")


def _idle(bed: Description) -> Cost:
    """Return each process's CPU milliseconds per idle second."""
    before = by_process(bed)
    time.sleep(IDLE_SECONDS)
    return {name: (used - before[name]) / IDLE_SECONDS for name, used in by_process(bed).items()}


def _round(bed: Description, idle: Cost) -> Cost:
    """Return the CPU time per case, less the idle consumption."""
    cookies, each = _session(bed), CASES // AT_ONCE
    before, started = by_process(bed), time.perf_counter()
    with ThreadPoolExecutor(AT_ONCE) as people:
        for done in [people.submit(_register, bed, cookies, each) for _ in range(AT_ONCE)]:
            done.result()
    until(lambda: waiting_work(bed) == 0, within=DRAIN_SECONDS, what="followers")
    seconds = time.perf_counter() - started
    return {
        name: (used - before[name] - idle[name] * seconds) / CASES
        for name, used in by_process(bed).items()
    }


def _rate(bed: Description) -> float:
    """Return the submissions per second in one burst, after draining the follow-up work."""
    with Visitor(bed, cookies=_session(bed), compares=False) as firm:
        drafts = submit.copy_case(bed, submit.write_draft(firm), DRAFTS)
        headers = {name: value for name, value in firm.headers().items() if name not in IGNORED}
    answers = asyncio.run(submit.burst(bed, headers, drafts))
    submit.drop_unsent(bed, drafts)
    until(lambda: waiting_work(bed) == 0, within=DRAIN_SECONDS, what="followers")
    return sum(took is not None for took in answers) / submit.BURST_SECONDS


def _speed_up(rates: dict[str, list[float]]) -> Result:
    ours, reference = (statistics.median(rates[name]) for name in ("ours", "reference"))
    return Result(
        f"submissions a second beside the reference, {submit.AT_ONCE} at once",
        f">= {SPEED_UP}x",
        f"{ours:.1f}/s, {ours / reference:.2f}x the reference's {reference:.1f}/s",
        ours >= SPEED_UP * reference,
        rates,
        unit="/s",
    )


def _medians(rounds: list[Cost]) -> Cost:
    return {name: statistics.median(cost[name] for cost in rounds) for name in rounds[0]}


def measure(bed: Description) -> list[Result]:
    """Measure this checkout and any reference in alternation, after one warm-up round."""
    with contextlib.ExitStack() as running:
        beds = {"ours": bed}
        if "REFERENCE" in os.environ:
            reference = _instance_of(Path(os.environ["REFERENCE"]))
            beds["reference"] = running.enter_context(reference)
        idle = {name: _idle(one) for name, one in beds.items()}
        rounds: dict[str, list[Cost]] = {name: [] for name in beds}
        for number in range(ROUNDS + 1):
            for name, one in beds.items():
                cost = _round(one, idle[name])
                if number:
                    rounds[name].append(cost)
        medians = {name: _medians(costs) for name, costs in rounds.items()}
        results = _results(medians, idle, rounds)
        if "reference" in beds:
            turns = [{name: _rate(one) for name, one in beds.items()} for _ in range(ROUNDS)]
            results.append(_speed_up({name: [turn[name] for turn in turns] for name in beds}))
    return results


def _results(
    costs: dict[str, Cost], idle: dict[str, Cost], rounds: dict[str, list[Cost]]
) -> list[Result]:
    total = {name: sum(cost.values()) for name, cost in costs.items()}
    share = total["ours"] / total["reference"] if "reference" in total else None
    said = f"{total['ours']:.0f} ms"
    if share is not None:
        said += f", {share:.0%} of the reference's {total['reference']:.0f} ms"
    idling = {name: sum(cost.values()) / 1000 for name, cost in idle.items()}
    by_process_name = {
        f"{process}, {name}": [round_[process] for round_ in rounds[name]]
        for name, cost in costs.items()
        for process in sorted(cost, key=cost.__getitem__, reverse=True)
        if cost[process] >= 1
    }
    return [
        Result(
            "processor time of a registered case with all that follows",
            f"<= {SHARE:.0%} of the reference",
            said,
            share is not None and share <= SHARE,
            by_process_name,
        ),
        Result(
            "processor time of the idle portal",
            f"<= {IDLE_SHARE:.0%} of a core",
            " / ".join(f"{name} {value:.1%}" for name, value in idling.items()),
            idling["ours"] <= IDLE_SHARE,
            {name: [value * 100] for name, value in idling.items()},
            unit="%",
        ),
    ]
