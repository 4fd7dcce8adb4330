"""Benchmark 300 signed-in users who each load a page every 10 s, with a million stored cases.

The load is an open loop: latency counts from the time at which a page was due, so a slow response
cannot hide the delay that it causes. `BENCH_SECONDS`, `BENCH_USERS` and `BENCH_CASES` override the
duration and the sizes. Cases that an earlier run generated are reused.

Unless `BENCH_LIVE=0`, the users also do what a page's scripts do once it has loaded: open the event
stream, leave it open, and refetch the page's live fragments if it begins with an update.
"""

from __future__ import annotations

import asyncio
import gzip
import os
import re
import statistics
import time
from collections import Counter, defaultdict
from dataclasses import dataclass, field
from html import unescape
from random import Random
from typing import NamedTuple
from urllib.parse import quote

from deploy.local.description import Description
from gateway.settings import Portal
from tests.bench import many_users
from tests.bench.growing import demo_crowd
from tests.bench.many_cases import copy_cases
from tests.bench.many_users import KnownCase, User
from tests.bench.plain_http import Answered, PlainHttp
from tests.bench.processor_time import by_process
from tests.bench.report import Result, quantile
from tests.bench.start import memory_by_process

PERIOD, WARM_UP_SECONDS, TIMEOUT_SECONDS = 10.0, 30.0, 30.0
SAMPLE_SECONDS = 20.0
"""Reading the PSS of all processes takes about 0.1 s of processor time."""
MAX_MS = 300.0
GROWTH_MB, GROWTH_SHARE = 5.0, 0.03
"""Memory is flat if no process grows by more than both of these, from the run's second third to its
last. The first third is left out, because caches and connection pools fill during it.
"""
NOT_THE_PORTAL = ("sandbox", "clamav")
_A_CASE = 'href="/saker/0'
_LIVE_FRAGMENT = re.compile(r' data-(?:live|case)="[^>]* hx-get="([^"]+)"')
_EVENT = re.compile(rb"event: (\w+)")
LIVE = os.environ.get("BENCH_LIVE") != "0"


class Page(NamedTuple):
    """A kind of page, its share of a user's loads in percent, and a text that it must contain.

    `{case_id}`, `{number}` and `{place}` are those of one of the user's cases.
    """

    name: str
    share: int
    path: str
    expected: str


MIX: dict[Portal, tuple[Page, ...]] = {
    "contractor": (
        Page("start page", 25, "/saker", _A_CASE),
        Page("case list", 15, "/saker?vis=alle", _A_CASE),
        Page("case list", 10, "/saker?vis=avgjort", 'id="saksliste"'),  # may be empty
        Page("firm's search", 10, "/saker?vis=alle&q={place}", _A_CASE),
        Page("firm's case", 40, "/saker/{case_id}", "{number}"),
    ),
    "operator": (
        Page("queue", 25, "/?vis=min-tur", _A_CASE),
        Page("queue", 15, "/?vis=aktive", _A_CASE),
        Page("staff search", 10, "/?vis=alle&q={place}", _A_CASE),
        Page("staff case", 50, "/saker/{case_id}", "{number}"),
    ),
}


class WrongAnswer(Exception):
    """A response with an unexpected status or content."""


FAILURES = (WrongAnswer, OSError, EOFError)


class Browser:
    """A user's connections. Its methods raise one of `FAILURES`."""

    def __init__(self, testbed: Description, user: User) -> None:
        self._user = user
        self._http, self._events = (PlainHttp(testbed.port, user.headers) for _ in range(2))

    async def load(self, page: Page, case: KnownCase) -> str:
        """Return a page's HTML, after checking that it is whole, and this user's."""
        answer = await self._get(page.path.format(case_id=case.case_id, place=quote(case.place)))
        html = gzip.decompress(answer.body).decode()
        expected = (self._user.name, page.expected.format(number=case.number), "</html>")
        if not all(text in html for text in expected):
            raise WrongAnswer(f"wrong content at {page.path}")
        return html

    async def follow(self, html: str) -> None:
        """Replace the event stream, and refetch the live fragments if it replays an update."""
        opening = self._events.subscribe("/api/v1/events?replay=1")
        if (status := await asyncio.wait_for(opening, TIMEOUT_SECONDS)) != 200:
            raise WrongAnswer(f"event stream {status}")
        if set(_EVENT.findall(await self._events.read_for(1.0))) <= {b"version"}:
            return
        for path in _LIVE_FRAGMENT.findall(html):
            await self._get(unescape(path), HX_Request="true", X_Unattended="1")

    async def close(self) -> None:
        """Close the connections; the next request opens new ones."""
        await self._http.close()
        await self._events.close()

    async def _get(self, path: str, **headers: str) -> Answered:
        answer = await asyncio.wait_for(
            self._http.request("GET", path, b"", **headers), TIMEOUT_SECONDS
        )
        if answer.status != 200:
            raise WrongAnswer(f"status {answer.status}")
        return answer


@dataclass
class Run:
    """The measured period on the monotonic clock, and what was observed in it."""

    starts: float
    ends: float
    latencies: dict[str, list[float]] = field(default_factory=lambda: defaultdict(list))
    failures: Counter[str] = field(default_factory=Counter)
    memory: dict[str, list[float]] = field(default_factory=lambda: defaultdict(list))
    processor_ms: dict[str, float] = field(default_factory=dict)

    @property
    def all_latencies(self) -> list[float]:
        """The milliseconds of every page, failed ones included."""
        return [took for series in self.latencies.values() for took in series]


def measure(testbed: Description) -> list[Result]:
    """Generate the cases that are missing, sign the users in, and run the load."""
    size = int(os.environ.get("BENCH_CASES", "1000000"))
    crowd, stored = demo_crowd(testbed), many_users.count_generated(testbed)
    if stored < size:
        copy_cases(testbed.superuser_url, "cases", crowd, stored, size)
    users = many_users.sign_in(testbed, crowd, int(os.environ.get("BENCH_USERS", "300")))
    run = asyncio.run(load(testbed, users, float(os.environ.get("BENCH_SECONDS", "900"))))
    cases = max(stored, size)
    per_case = many_users.database_bytes(testbed) / cases / 1000
    return [
        _latency(run, f"{len(users)} users, {cases:,} cases of {per_case:.1f} kB"),
        _memory(run),
        _processor_time(run),
    ]


async def load(testbed: Description, users: list[User], seconds: float) -> Run:
    """Let the users browse for a warm-up and the given time."""
    for user in (users[0], users[-1]):  # compiles the templates of both portals
        browser = Browser(testbed, user)
        for page in MIX[user.portal]:
            await browser.load(page, user.cases[0])
        await browser.close()
    starts = time.monotonic() + WARM_UP_SECONDS
    run = Run(starts, starts + seconds)
    browsing = (_browse(testbed, user, Random(seed), run) for seed, user in enumerate(users))
    await asyncio.gather(_watch(testbed, run), *browsing)
    return run


async def _browse(testbed: Description, user: User, dice: Random, run: Run) -> None:
    browser, pages = Browser(testbed, user), MIX[user.portal]
    due = run.starts - WARM_UP_SECONDS + dice.uniform(0, PERIOD)
    while due < run.ends:
        await asyncio.sleep(due - time.monotonic())
        [page] = dice.choices(pages, [each.share for each in pages])
        loaded, failures = None, []
        try:
            html = await browser.load(page, dice.choice(user.cases))
            loaded = time.monotonic()
            if LIVE:
                await browser.follow(html)
        except FAILURES as failure:
            failures = [f"{page.name}: {failure!r}"]
            await browser.close()
        if due >= run.starts:
            run.latencies[page.name].append(((loaded or time.monotonic()) - due) * 1000)
            run.failures.update(failures)
        due += PERIOD
    await asyncio.sleep(run.ends - time.monotonic())  # the event stream stays open to the end
    await browser.close()


async def _watch(testbed: Description, run: Run) -> None:
    """Sample the memory of every process through the run, and its processor time at both ends."""
    await asyncio.sleep(run.starts - time.monotonic())
    before = await asyncio.to_thread(_used, testbed)
    samples = max(3, round((run.ends - run.starts) / SAMPLE_SECONDS))
    for sample in range(1, samples + 1):
        due = run.starts + (run.ends - run.starts) * sample / samples
        await asyncio.sleep(due - time.monotonic())
        for name, megabytes in (await asyncio.to_thread(memory_by_process, testbed)).items():
            run.memory[name].append(megabytes)
    after = await asyncio.to_thread(_used, testbed)
    run.processor_ms = {name: used - before[name] for name, used in after.items()}


def _used(testbed: Description) -> dict[str, float]:
    return {**by_process(testbed), "load generator": time.process_time() * 1000}


def _latency(run: Run, sizes: str) -> Result:
    took = run.all_latencies
    p50, p95, p99 = (quantile(took, share) for share in (0.5, 0.95, 0.99))
    failures = "".join(f"; {count} x {what}" for what, count in run.failures.most_common())
    return Result(
        f"{'live ' * LIVE}pages for {run.ends - run.starts:.0f} s, {sizes}",
        f"p95 <= {MAX_MS:.0f} ms, none failed",
        f"p50 {p50:.0f} ms, p95 {p95:.0f} ms, p99 {p99:.0f} ms;"
        f" {run.failures.total()} of {len(took)} failed{failures}",
        p95 <= MAX_MS and not run.failures,
        dict(sorted(run.latencies.items())),
    )


def _memory(run: Run) -> Result:
    third = len(run.memory["gateway"]) // 3
    series = {name: each for name, each in run.memory.items() if name not in NOT_THE_PORTAL}
    last = {name: statistics.median(each[-third:]) for name, each in series.items()}
    growth = {
        name: last[name] - statistics.median(each[third:-third]) for name, each in series.items()
    }
    most = max(growth, key=growth.__getitem__)
    return Result(
        "memory (PSS) from the second third of the run to the last",
        f"no process grows by over {GROWTH_MB:.0f} MB and {GROWTH_SHARE:.0%}",
        f"{sum(last.values()):.0f} MB in all, {sum(growth.values()):+.1f} MB;"
        f" most: {most} {growth[most]:+.1f} MB",
        all(growth[name] <= max(GROWTH_MB, GROWTH_SHARE * last[name]) for name in series),
        series,
        "MB",
    )


def _processor_time(run: Run) -> Result:
    pages = len(run.all_latencies)
    each = {name: ms / pages for name, ms in run.processor_ms.items() if name not in NOT_THE_PORTAL}
    portal = sum(each.values()) - each["load generator"]
    return Result(
        "processor time of a page, with the portal's idle work",
        "none: used for sizing",
        f"{portal:.1f} ms, or {portal * pages / 1000 / (run.ends - run.starts):.2f} cores",
        met=True,
        series={name: [ms] for name, ms in each.items() if ms >= portal / 100},
    )
