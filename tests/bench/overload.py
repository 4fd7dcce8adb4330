"""Benchmark the portal at twice its capacity, with submissions and an emergency meanwhile.

The capacity is the rate at which a few clients, who never pause, get pages with their streams.
`BENCH_CASES` sets the number of stored cases.
"""

from __future__ import annotations

import asyncio
import os
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from itertools import cycle
from random import Random
from typing import NamedTuple

from deploy.local.description import Description
from tests.bench import many_users
from tests.bench.growing import demo_crowd
from tests.bench.many_cases import copy_cases
from tests.bench.many_users import User
from tests.bench.plain_http import PlainHttp
from tests.bench.report import Result
from tests.bench.users import FAILURES, MIX, Browser, WrongAnswer
from tests.bench.workloads import REGISTRATION, Firm
from tests.proofs.test_emergencies import time_call

USERS, CLIENTS, CAPACITY_SECONDS, LOAD_SECONDS = 400, 8, 20.0, 40.0
NORMAL_SECONDS = 0.3


class Loaded(NamedTuple):
    outcome: str
    seconds: float


class Crowd:
    """Users who take turns to load a page, and then open its event stream."""

    def __init__(self, testbed: Description, users: list[User]) -> None:
        self._testbed, self._dice = testbed, Random(1)
        self._users: Iterator[User] = cycle(self._dice.sample(users, len(users)))
        self._following: set[asyncio.Task[None]] = set()

    async def load(self, due: float = 0) -> Loaded:
        user, due = next(self._users), due or time.monotonic()
        browser, pages = Browser(self._testbed, user), MIX[user.portal]
        [page] = self._dice.choices(pages, [each.share for each in pages])
        try:
            html = await browser.load(page, self._dice.choice(user.cases))
        except FAILURES as failure:
            await browser.close()
            is_refused = isinstance(failure, WrongAnswer) and str(failure) == "status 503"
            return Loaded("refused" if is_refused else repr(failure), time.monotonic() - due)
        self._following.add(task := asyncio.create_task(self._follow(browser, html)))
        task.add_done_callback(self._following.discard)
        return Loaded("served", time.monotonic() - due)

    async def _follow(self, browser: Browser, html: str) -> None:
        with suppress(*FAILURES):
            await browser.follow(html)
        await browser.close()


async def _capacity(crowd: Crowd) -> float:
    """Return the pages served each second."""
    end = time.monotonic() + CAPACITY_SECONDS

    async def client() -> int:
        served = 0
        while time.monotonic() < end:
            served += (await crowd.load()).outcome == "served"
        return served

    return sum(await asyncio.gather(*(client() for _ in range(CLIENTS)))) / CAPACITY_SECONDS


async def _offer(crowd: Crowd, rate: float) -> list[Loaded]:
    """Request pages at a fixed rate, however slow the responses are."""
    started, loads = time.monotonic(), []
    for number in range(round(rate * LOAD_SECONDS)):
        due = started + number / rate
        await asyncio.sleep(due - time.monotonic())
        loads.append(asyncio.create_task(crowd.load(due)))
    return await asyncio.gather(*loads)


async def _submit(firm: Firm) -> list[float]:
    """Create, fill in and submit a case every few seconds, and return the seconds of each."""
    took, end = [], time.monotonic() + LOAD_SECONDS - 5
    while time.monotonic() < end:
        await asyncio.sleep(3)
        started, http = time.monotonic(), PlainHttp(firm.testbed.port, firm.headers)
        await REGISTRATION.once(firm, http)
        took.append(time.monotonic() - started)
        await http.close()
    return took


async def _ring(testbed: Description) -> float:
    await asyncio.sleep(LOAD_SECONDS / 2)
    return await asyncio.to_thread(time_call, testbed, "fjordby", int(time.time()) % 100_000)


async def _recovery(crowd: Crowd, since: float) -> float:
    """Return the seconds from `since` until ten pages in a row have been quick."""
    quick, normal_from = 0, time.monotonic()
    while quick < 10 and time.monotonic() < since + 120:
        loaded = await crowd.load()
        quick = quick + 1 if loaded.outcome == "served" and loaded.seconds < NORMAL_SECONDS else 0
        normal_from = normal_from if quick else time.monotonic()
    return normal_from - since


async def _run(firm: Firm, users: list[User]) -> list[Result]:
    crowd = Crowd(firm.testbed, users)
    await _capacity(crowd)  # warm-up
    capacity, ends = await _capacity(crowd), time.monotonic() + LOAD_SECONDS
    loads, submissions, ring = await asyncio.gather(
        _offer(crowd, 2 * capacity), _submit(firm), _ring(firm.testbed)
    )
    recovery = await _recovery(crowd, ends)
    served = sum(each.outcome == "served" for each in loads) / LOAD_SECONDS
    failed = [each.outcome for each in loads if each.outcome not in ("served", "refused")]
    limits = {
        "slowest page or refusal": (max(each.seconds for each in loads), 2),
        "slowest submission": (max(submissions), 5),
        "emergency call": (ring, 5),
        "return to normal latency": (recovery, 10),
    }
    return [
        Result(
            f"pages served at twice the capacity of {capacity:.0f} a second",
            ">= 80% of the capacity, and the others refused",
            f"{served:.0f} a second, {served / capacity:.0%}; failures: {dict(Counter(failed))}",
            served >= 0.8 * capacity and not failed,
        ),
        *(
            Result(what, f"<= {limit} s", f"{seconds:.2f} s", seconds <= limit)
            for what, (seconds, limit) in limits.items()
        ),
    ]


def measure(testbed: Description) -> list[Result]:
    """Generate the cases that are missing, and run the load."""
    size = int(os.environ.get("BENCH_CASES", "130000"))
    crowd, stored = demo_crowd(testbed), many_users.count_generated(testbed)
    if stored < size:
        copy_cases(testbed.superuser_url, "cases", crowd, stored, size)
    return asyncio.run(_run(Firm(testbed), many_users.sign_in(testbed, crowd, USERS)))
