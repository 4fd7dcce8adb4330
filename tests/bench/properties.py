"""Benchmark the lookups by place, with a million cases or `BENCH_CASES`.

Generated cases that the instance already has are reused. A third of the requests are for the
largest properties, so the 95th percentile is that of a property with about fifty cases.
"""

from __future__ import annotations

import asyncio
import json
import os
import time
from collections.abc import Callable
from dataclasses import dataclass
from random import Random

from deploy.local.description import Description
from tests.bench import many_pipes, many_users, many_works, town
from tests.bench.growing import demo_crowd
from tests.bench.many_cases import copy_cases
from tests.bench.people import logged_in
from tests.bench.plain_http import PlainHttp
from tests.bench.report import Result, quantile

ROUNDS, WARM_UP = 300, 15
MAX_MS = 100.0


def _key(dice: Random) -> str:
    is_large = dice.random() < 1 / 3
    gnr, bnr = dice.choice(town.LARGE) if is_large else map(dice.choice, (town.GNRS, town.BNRS))
    return f"{town.KOMMUNENR}-{gnr}-{bnr}"


def _nearby(dice: Random) -> str:
    reference = many_works.reference(dice.randint(1, many_works.INCIDENTS))
    return f"/api/v1/operator/incidents/{reference}/nearby"


def _pipes(dice: Random) -> str:
    return many_pipes.lookup_path(dice.uniform(-3000, 3000), dice.uniform(-3000, 3000))


@dataclass(frozen=True)
class Lookup:
    """A request to measure. `path` chooses the path of each round."""

    name: str
    path: Callable[[Random], str]
    by_firm: bool = False
    """Whether the largest firm asks, and not a duty officer."""


LOOKUPS = (
    Lookup("property page, staff", lambda dice: f"/eiendommer/{_key(dice)}"),
    Lookup("property API, staff", lambda dice: f"/api/v1/operator/properties/{_key(dice)}"),
    Lookup("property page, firm", lambda dice: f"/eiendommer/{_key(dice)}", by_firm=True),
    Lookup("property API, firm", lambda dice: f"/api/v1/properties/{_key(dice)}", by_firm=True),
    Lookup("work near an incident", _nearby),
    Lookup("pipes in a 300 m square", _pipes),
)


def measure(testbed: Description) -> list[Result]:
    """Generate the data that is missing, and measure each of `LOOKUPS`."""
    size = int(os.environ.get("BENCH_CASES", "1000000"))
    crowd, stored = demo_crowd(testbed), many_users.count_generated(testbed)
    if stored < size:
        copy_cases(testbed.superuser_url, "cases", crowd, stored, size)
    many_works.add(testbed, crowd.utility)
    many_pipes.copy_pipes(testbed.superuser_url, "cases", crowd.utility)
    staff = logged_in(testbed, "operator", role="duty").headers
    firm = logged_in(testbed, "contractor").headers
    cases = asyncio.run(_cases_on_a_large_property(PlainHttp(testbed.port, staff)))
    sites, pipes = asyncio.run(_found_nearby(PlainHttp(testbed.port, staff)))
    scale = (
        f"{max(stored, size):,} cases ({cases} on a large property, {sites} near an incident) "
        f"and {many_pipes.COUNT:,} pipes ({pipes} in a square)"
    )
    return [
        _result(
            each, asyncio.run(_series(each, testbed.port, firm if each.by_firm else staff)), scale
        )
        for each in LOOKUPS
    ]


async def _cases_on_a_large_property(http: PlainHttp) -> int:
    """Check that the lookup finds cases and incidents, or the measurement means nothing."""
    views = []
    for gnr, bnr in town.LARGE[:10]:
        answer = await http.request(
            "GET", f"/api/v1/operator/properties/{town.KOMMUNENR}-{gnr}-{bnr}"
        )
        assert answer.status == 200, answer.body[:200]
        views.append(json.loads(answer.body))
    await http.close()
    assert any(view["cases"] for view in views)
    assert any(view["incidents"] for view in views)
    return int(sum(view["total"] for view in views) / len(views))


async def _found_nearby(http: PlainHttp) -> tuple[int, int]:
    """Return the mean number of sites and surveys near an incident, and of pipes in a square."""
    dice = Random(0)
    near = [json.loads((await http.request("GET", _nearby(dice))).body) for _ in range(20)]
    pipes = json.loads((await http.request("GET", _pipes(dice))).body)["features"]
    await http.close()
    assert pipes
    assert all(any(each[part] for each in near) for part in ("sites", "surveys"))
    return sum(len(each["sites"] + each["surveys"]) for each in near) // len(near), len(pipes)


async def _series(lookup: Lookup, port: int, headers: dict[str, str]) -> list[float]:
    http, dice, took = PlainHttp(port, headers), Random(lookup.name), []
    for _ in range(WARM_UP + ROUNDS):
        path, started = lookup.path(dice), time.perf_counter()
        answer = await http.request("GET", path)
        took.append((time.perf_counter() - started) * 1000)
        assert answer.status == 200, (path, answer.body[:200])
        assert b'"state":"unavailable"' not in answer.body, path
    await http.close()
    return took[WARM_UP:]


def _result(lookup: Lookup, series: list[float], scale: str) -> Result:
    p95 = quantile(series, 0.95)
    aim = f"p95 <= {MAX_MS:.0f} ms"
    return Result(lookup.name, aim, f"p95 {p95:.1f} ms at {scale}", p95 <= MAX_MS, {"all": series})
