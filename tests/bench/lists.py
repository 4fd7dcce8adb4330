"""Benchmark lists, filters, search, case details and the queue at each size (see `growing`).

A firm with 5 % of all cases (50,000 of a million) and staff are measured separately, which shows
the cost of access control. `echo` requests the public notices, to separate baseline latency from
growth.
"""

from __future__ import annotations

import asyncio
import json
import time
from random import Random
from urllib.parse import quote

from deploy.local.description import Description
from gateway.features.cases.queue_tabs import TABS
from gateway.settings import Portal
from tests.bench.people import Person, logged_in
from tests.bench.plain_http import PlainHttp
from tests.bench.report import Result, quantile
from tests.bench.town import STREETS

Found = dict[tuple[str, str], list[float]]
"""Latencies in milliseconds by user and kind of request."""
ROUNDS, WARM_UP = 300, 15
MAX_MS, MOST_GROWTH = 50.0, 1.3
AIM = f"p95 <= {MAX_MS:.0f} ms, growth <= {MOST_GROWTH}x"
DICE = Random(3)

LISTS = (
    "/cases",
    "/cases?sort=due",
    "/cases?sort=-submitted&limit=100",
    "/cases?waiting_on=utility&sort=due",
)
FILTERS = (
    "/cases?waiting_on=firm&sort=due",
    "/cases?status=information_requested",
    "/cases?status=approved&status=approved_with_conditions",
    "/cases?type=PASL-FETT",
    "/cases?due=week&sort=due",
    "/cases?zone=nord&waiting_on=utility&sort=due",
)
STAFF_FILTERS = (
    *FILTERS,
    "/cases?assignee=me&sort=due",
    "/cases?assignee=none&waiting_on=utility&sort=due",
)
QUEUE = (
    *(f"/?vis={tab.slug}" for tab in TABS),
    "/?vis=aktive&type=RORM&zone=nord",
    "/?vis=alle&firm=benchfirm7",
)
"""Whole queue pages: 30 rows, the total, and the counts of the tabs and work lists."""
TEXT_SORTS = ("/?vis=aktive&sort=firm", "/?vis=min-tur&sort=place", "/?vis=mine&sort=status")
KINDS = ("echo", "list", "filter", "search", "page")
QUEUE_KINDS = {
    "counts": ("/api/v1/operator/queue/counts",),
    "queue with counts": QUEUE,
    "queue sorted by text": TEXT_SORTS,
}
"""These read the open cases, which are 2 % of all, so their aim does not limit growth."""


def _searches(size: int) -> list[str]:
    """Return queries for a case number, address, prefix, property, word, firm and no match."""
    street, house = DICE.choice(STREETS), DICE.randrange(1, 200)
    return [
        f"VA-2000-{DICE.randrange(size) % 1_000_000:06d}",
        f"{street} {house}",
        street[:6],
        f"{DICE.randrange(1, 400)}/{DICE.randrange(1, 900)}",
        "vannmåler",
        f"Firma nr {DICE.randrange(2000)}",
        "finnesikke",
    ]


def _questions(kind: str, size: int, portal: Portal, pages: list[str]) -> list[str]:
    if kind == "list":
        return list(LISTS)
    if kind == "filter":
        return list(FILTERS if portal == "contractor" else STAFF_FILTERS)
    if kind == "search":
        return [f"/cases?q={quote(q)}" for q in _searches(size)]
    if kind == "echo":
        return ["/notices"]
    return [f"/cases/{case_id}" for case_id in DICE.sample(pages, min(7, len(pages)))]


async def _series(
    http: PlainHttp, kind: str, size: int, portal: Portal, pages: list[str]
) -> list[float]:
    took: list[float] = []
    while len(took) < WARM_UP + ROUNDS:
        paths = QUEUE_KINDS.get(kind) or [
            f"/api/v1{path}" for path in _questions(kind, size, portal, pages)
        ]
        for path in paths:
            started = time.perf_counter()
            answer = await http.request("GET", path)
            took.append((time.perf_counter() - started) * 1000)
            assert answer.status == 200, (path, answer.body[:200])
    return took[WARM_UP:]


async def _measured(testbed: Description, people: dict[Portal, Person], size: int) -> Found:
    found: Found = {}
    for portal, person in people.items():
        http = PlainHttp(testbed.port, person.headers)
        pages = [f"0bench{n:026d}" for n in range(size)] if portal == "operator" else []
        pages = pages or await _own(http)
        for kind in (*KINDS, *(QUEUE_KINDS if portal == "operator" else ())):
            series = await _series(http, kind, size, portal, pages)
            found["firm" if portal == "contractor" else "staff", kind] = series
        await http.close()
    return found


async def _own(http: PlainHttp) -> list[str]:
    answer = await http.request("GET", "/api/v1/cases?limit=100")
    return [row["case_id"] for row in json.loads(answer.body)["items"]]


def at(testbed: Description, size: int) -> Found:
    """Measure at one size, logging in again because sessions expire while data is copied."""
    people: dict[Portal, Person] = {
        "contractor": logged_in(testbed, "contractor"),
        "operator": logged_in(testbed, "operator"),
    }
    return asyncio.run(_measured(testbed, people, size))


def results(by_size: dict[int, Found]) -> list[Result]:
    """Return one result for each kind of request and user."""
    return [_result(who, kind, by_size) for who, kind in next(iter(by_size.values()))]


def _result(who: str, kind: str, by_size: dict[int, Found]) -> Result:
    series = {f"{size:,}": found[who, kind] for size, found in by_size.items()}
    p95 = [quantile(values, 0.95) for values in series.values()]
    growth = p95[-1] / p95[0]
    met = max(p95) <= MAX_MS and (growth <= MOST_GROWTH or kind in QUEUE_KINDS)
    aim = f"p95 <= {MAX_MS:.0f} ms" if kind in QUEUE_KINDS else AIM
    text = " / ".join(f"{value:.1f}" for value in p95)
    return Result(
        f"{kind}, {who}",
        aim if kind != "echo" else "none: baseline latency",
        f"p95 {text} ms at {' / '.join(series)} cases, growth {growth:.2f}x",
        met or kind == "echo",
        series,
    )
