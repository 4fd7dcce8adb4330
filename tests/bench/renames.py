"""Benchmark submissions while a firm with many open cases is renamed and merged.

`BENCH_CASES` sets the number of open cases. The run ends when all are updated or after
`BENCH_SECONDS`, and reports how many were updated.
"""

from __future__ import annotations

import asyncio
import os
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import dataclass, field

from deploy.local.description import Description
from tests.bench.people import IGNORED
from tests.bench.plain_http import PlainHttp
from tests.bench.report import Result, quantile
from tests.bench.submit import copy_case, database, write_draft
from tests.journeys.conftest import STAFF, NewFirm
from tests.journeys.phones import Phones
from tests.journeys.test_main_job_api import approve, register
from tests.journeys.visitor import Visitor

CASES = int(os.environ.get("BENCH_CASES", "500"))
SECONDS = float(os.environ.get("BENCH_SECONDS", "300"))
TIMES, WARM_UP, ALONE = 10, 20, 150
PAUSE_SECONDS = 0.3
"""The pause between two submissions."""
MOST = 1.3
RUNNING = "FROM \"case\" WHERE firm_id = %s AND ball <> 'nobody'"
LAST_NAME_MISSING = f"firm_name <> 'Nyrør {TIMES - 1} AS'"


@dataclass
class Submitting:
    """A firm user who submits prepared drafts sequentially."""

    http: PlainHttp
    drafts: Iterator[str]
    answers: Counter[int] = field(default_factory=Counter)

    async def once(self) -> float:
        """Submit one draft and return the latency in milliseconds, whatever the status."""
        case_id = next(self.drafts)
        started = time.perf_counter()
        answer = await self.http.request(
            "POST", f"/api/v1/cases/{case_id}/actions/submit", b"{}", Idempotency_Key=case_id
        )
        took = (time.perf_counter() - started) * 1000
        self.answers[answer.status] += 1
        await asyncio.sleep(PAUSE_SECONDS)
        return took

    async def during(self, work: asyncio.Future[None]) -> list[float]:
        """Submit drafts until `work` finishes and return the latencies."""
        took = []
        while not work.done():
            took.append(await self.once())
        await work
        return took


@dataclass(frozen=True)
class Scene:
    """The firm under test, the firm it merges into, and the registrar who approves changes."""

    testbed: Description
    admin: Visitor
    registrar: Visitor
    firm_id: str
    into: str

    def rename(self) -> None:
        """Rename the user and the firm `TIMES` times, and wait for the cases to be updated."""
        for number in range(TIMES):
            self.admin.request_json("PATCH", "/me", json={"name": f"Nils Nyrør {number}"})
            name = {"name": f"Nyrør {number} AS"}
            self.admin.request_json("PATCH", "/firm", json=name)
            self.registrar.post(f"/operator/firms/{self.firm_id}/name/approve", name)
        self.wait(LAST_NAME_MISSING)

    def merge(self) -> None:
        """Merge the firm and wait until all its open cases have moved."""
        self.registrar.post(f"/operator/firms/{self.firm_id}/merge", {"into": self.into})
        self.wait("true")

    def wait(self, behind: str) -> None:
        """Wait until no open case matches the SQL condition `behind`, or until the timeout.

        It polls for a single row, because frequent counting would distort the measurement.
        """
        end = time.monotonic() + SECONDS / 2
        with database(self.testbed, "cases") as cursor:
            while time.monotonic() < end:
                cursor.execute(f"SELECT 1 {RUNNING} AND {behind} LIMIT 1", (self.firm_id,))
                if cursor.fetchone() is None:
                    return
                time.sleep(5)

    def count(self, behind: str) -> int:
        """Count the firm's open cases that match the SQL condition."""
        with database(self.testbed, "cases") as cursor:
            cursor.execute(f"SELECT count(*) {RUNNING} AND {behind}", (self.firm_id,))
            return int(cursor.fetchone()[0])


def _enter(testbed: Description, stack: ExitStack, registrar: Visitor) -> Visitor:
    """Register and approve a new firm, and return its logged-in administrator."""
    firm, visitor = NewFirm.made_up(), stack.enter_context(Visitor(testbed))
    register(visitor, firm, Phones(testbed.sandbox_url))
    approve(registrar, firm)
    visitor.log_in_anew(firm.email, firm.mobile)
    return visitor


def measure(testbed: Description) -> list[Result]:
    """Measure a baseline, then during the renames, then during the merge."""
    with ExitStack() as stack:
        registrar = stack.enter_context(Visitor(testbed, "operator"))
        registrar.log_in_anew(*STAFF["registrar"])
        admin, other = (_enter(testbed, stack, registrar) for _ in range(2))
        scene = Scene(
            testbed, admin, registrar, admin.get("/me")["firm_id"], other.get("/me")["firm_id"]
        )
        sent = write_draft(admin)
        admin.act(sent, "submit")
        copy_case(testbed, sent, CASES)
        drafts = copy_case(
            testbed, write_draft(admin), WARM_UP + ALONE + int(SECONDS / PAUSE_SECONDS)
        )
        return [asyncio.run(_measured(scene, drafts))]


async def _measured(scene: Scene, drafts: list[str]) -> Result:
    headers = {n: v for n, v in scene.admin.headers().items() if n not in IGNORED}
    http = PlainHttp(scene.testbed.port, headers)
    firm = Submitting(http, iter(drafts))
    alone = [await firm.once() for _ in range(WARM_UP + ALONE)][WARM_UP:]
    series, followed = {"before": alone}, []
    for name, work, behind in (
        ("renamed", scene.rename, LAST_NAME_MISSING),
        ("merged", scene.merge, "true"),
    ):
        running, started = scene.count("true"), time.monotonic()
        series[name] = await firm.during(asyncio.ensure_future(asyncio.to_thread(work)))
        seconds, done = time.monotonic() - started, running - scene.count(behind)
        followed.append(f"{name}: {done:,} of {running:,} followed in {seconds:.0f} s")
    await http.close()
    return _result(series, followed, firm.answers)


def _result(series: dict[str, list[float]], followed: list[str], answers: Counter[int]) -> Result:
    p95 = {name: quantile(took, 0.95) for name, took in series.items()}
    ratio = max(p95["renamed"], p95["merged"]) / p95["before"]
    times = " / ".join(f"{name} {value:.0f} ms" for name, value in p95.items())
    statuses = ", ".join(f"{count} x {status}" for status, count in sorted(answers.items()))
    return Result(
        f"submitting while person and firm are renamed {TIMES} times and the firm is merged",
        f"p95 <= {MOST}x of before, no 5xx",
        f"{ratio:.2f}x (p95 {times}); {statuses}; {'; '.join(followed)}",
        ratio <= MOST and max(answers) < 500,
        series,
    )
