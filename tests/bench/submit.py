"""Benchmark case submission against one echo plus one durable commit, then in a burst.

Runs at each database size (see `growing`). The drafts are complete water-meter notices (VMAL),
copied in the database from one created over the API. The measurement spans session lookup to
commit.
"""

from __future__ import annotations

import asyncio
import contextlib
import statistics
import time
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

import psycopg2

from deploy.local.description import Description
from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.files import read_types
from services.chassis.ids import new_id
from tests.bench.floor import floor
from tests.bench.people import Person, logged_in
from tests.bench.plain_http import PlainHttp
from tests.bench.report import Result
from tests.journeys.conftest import FIRM_ADMIN
from tests.journeys.visitor import Visitor
from tests.support.case_forms import complete
from tests.support.waiting import NeverHappened, until

PAIRS, WARM_UP = 300, 30
BURST_SECONDS, AT_ONCE, DRAFTS = 30.0, 32, 9000
RATIO, RATE, DRAIN_SECONDS = 3.0, 150.0, 300.0
TYPE = "VMAL"
BUSY = (503, 504)
RETRY_SECONDS = 2.0
"""Matches the portal's `Retry-After`. Retrying sooner would only measure rejection speed."""
WAITING = {
    "cases": ("SELECT count(*) FROM outbox WHERE published_at IS NULL",),
    "documents": (
        "SELECT count(*) FROM inbox WHERE handled_at IS NULL AND parked_at IS NULL",
        "SELECT count(*) FROM letter_job WHERE done_at IS NULL",
        "SELECT count(*) FROM outbox WHERE published_at IS NULL",
    ),
    "notify": (
        "SELECT count(*) FROM inbox WHERE handled_at IS NULL AND parked_at IS NULL",
        "SELECT count(*) FROM delivery WHERE execute_after <= now()",
    ),
}
"""Queries that count the pending asynchronous work, by database."""


@contextlib.contextmanager
def database(testbed: Description, name: str) -> Iterator[Any]:
    address = testbed.superuser_url.replace("postgresql+psycopg2", "postgresql").rpartition("/")[0]
    connection = psycopg2.connect(f"{address}/{name}")
    connection.autocommit = True
    try:
        yield connection.cursor()
    finally:
        connection.close()


def write_draft(firm: Visitor) -> str:
    """Create a complete draft over the API and return its id."""
    kind = next(k for k in map(CaseType, read_types()) if k.definition.code == TYPE)
    case = firm.post("/cases", {"type": TYPE})
    form = {"version": case["version"], "values": complete(kind)}
    firm.request_json("PATCH", f"/cases/{case['case_id']}/form", json=form)
    assert firm.get(f"/cases/{case['case_id']}/check")["complete"]
    return str(case["case_id"])


def copy_case(testbed: Description, template: str, count: int) -> list[str]:
    """Clone a case and its history `count` times, renumbering submitted ones; return the ids."""
    ids = [new_id() for _ in range(count)]
    with database(testbed, "cases") as cursor:
        cursor.execute("SET session_replication_role = replica")
        for table, key in (('"case"', "id"), ("case_history", "case_id")):
            cursor.execute(
                "SELECT column_name FROM information_schema.columns"
                " WHERE table_name = %s AND is_generated = 'NEVER'",
                (table.strip('"'),),
            )
            names = [name for (name,) in cursor.fetchall() if name != key]
            kept = ", ".join(f'"{name}"' for name in names)
            values = kept.replace('"number"', "left(number, 3) || to_char(n, 'FM1999-000000')")
            copy = f"INSERT INTO {table} ({key}, {kept}) SELECT fresh, {values} FROM {table}, "  # noqa: S608 - our own names
            copies = "unnest(%s) WITH ORDINALITY AS copies (fresh, n)"
            cursor.execute(f"{copy} {copies} WHERE {key} = %s", (ids, template))
        cursor.execute('ANALYZE "case"')
    return ids


def drop_unsent(testbed: Description, ids: list[str]) -> None:
    """Delete leftover drafts, which in unrealistic numbers would skew later measurements."""
    with database(testbed, "cases") as cursor:
        cursor.execute("SET session_replication_role = replica")
        cursor.execute(
            "DELETE FROM \"case\" WHERE id = ANY(%s) AND status = 'draft' RETURNING id", (ids,)
        )
        dropped = [case_id for (case_id,) in cursor.fetchall()]
        cursor.execute("DELETE FROM case_history WHERE case_id = ANY(%s)", (dropped,))


async def _submit(http: PlainHttp, case_id: str) -> float | None:
    """Return the submission's latency in milliseconds, or None if the portal was too busy."""
    started = time.perf_counter()
    answer = await http.request(
        "POST", f"/api/v1/cases/{case_id}/actions/submit", b"{}", Idempotency_Key=case_id
    )
    if answer.status in BUSY:
        return None
    assert answer.status == 200, answer.body[:300]
    return (time.perf_counter() - started) * 1000


async def _pairs(
    testbed: Description, firm: Person, ids: list[str]
) -> tuple[list[float], list[float]]:
    ours, under = [], []
    http = PlainHttp(testbed.port, firm.headers)
    async with floor(testbed) as once:
        for number, case_id in enumerate(ids):
            mine = await _submit(http, case_id)
            started = time.perf_counter()
            await once()
            if mine is not None and number >= WARM_UP:
                ours.append(mine)
                under.append((time.perf_counter() - started) * 1000)
    await http.close()
    return ours, under


async def burst(
    testbed: Description, headers: dict[str, str], ids: list[str]
) -> list[float | None]:
    """Return the milliseconds of each submission finished in the burst; None if rejected."""
    waiting = iter(ids)
    took: list[float | None] = []
    end = time.perf_counter() + BURST_SECONDS

    async def one() -> None:
        http = PlainHttp(testbed.port, headers)
        for case_id in waiting:
            milliseconds = await _submit(http, case_id)
            if time.perf_counter() > end:
                break
            took.append(milliseconds)
            if milliseconds is None:
                await asyncio.sleep(RETRY_SECONDS)
        await http.close()

    await asyncio.gather(*(one() for _ in range(AT_ONCE)))
    return took


def waiting_work(testbed: Description) -> int:
    """Count the events, letters and deliveries that are still pending."""
    left = 0
    for name, questions in WAITING.items():
        with database(testbed, name) as cursor:
            for question in questions:
                cursor.execute(question)
                left += cursor.fetchone()[0]
    return left


@dataclass(frozen=True)
class Submitted:
    """Results at one size: latencies in ms, the number rejected, and seconds to drain the
    queues.
    """

    alone: list[float]
    floor: list[float]
    burst: list[float]
    turned_away: int
    drained: float

    @property
    def ratio(self) -> float:
        """The median submission latency divided by the baseline's median."""
        return statistics.median(self.alone) / statistics.median(self.floor)

    @property
    def rate(self) -> float:
        """Submissions a second."""
        return len(self.burst) / BURST_SECONDS


def at(testbed: Description, size: int) -> Submitted:
    """Measure single submissions interleaved with the baseline, then a burst and its drain."""
    del size  # the database already has this size
    with Visitor(testbed) as visitor:
        visitor.log_in_anew(*FIRM_ADMIN)
        template = write_draft(visitor)
    firm = logged_in(testbed, "contractor")
    ids = copy_case(testbed, template, WARM_UP + PAIRS + DRAFTS)
    ours, under = asyncio.run(_pairs(testbed, firm, ids[: WARM_UP + PAIRS]))
    answers = asyncio.run(burst(testbed, firm.headers, ids[WARM_UP + PAIRS :]))
    took = [milliseconds for milliseconds in answers if milliseconds is not None]
    started = time.perf_counter()
    drop_unsent(testbed, ids)
    return Submitted(ours, under, took, len(answers) - len(took), _drained(testbed, started))


def results(by_size: dict[int, Submitted]) -> list[Result]:
    """Compare the worst latency ratio, throughput and queue drain time with their targets."""
    sizes = [f"{size:,}" for size in by_size]
    found = list(by_size.values())
    text = f"at {' / '.join(sizes)} cases"
    medians = " / ".join(
        f"{statistics.median(one.alone):.1f} ms over {statistics.median(one.floor):.1f}"
        for one in found
    )
    return [
        Result(
            "submit a case over HTTP, over one echo and one durable commit",
            f"p50 <= {RATIO:.0f}x",
            f"{' / '.join(f'{one.ratio:.2f}x' for one in found)} ({medians}) {text}",
            max(one.ratio for one in found) <= RATIO,
            {
                name: series
                for size, one in zip(sizes, found, strict=True)
                for name, series in ((size, one.alone), (f"floor beside {size}", one.floor))
            },
        ),
        Result(
            f"submissions over {BURST_SECONDS:.0f} s, {AT_ONCE} at once",
            f">= {RATE:.0f}/s",
            f"{' / '.join(f'{one.rate:.0f}/s' for one in found)} {text}, answered 503: "
            + " / ".join(str(one.turned_away) for one in found),
            min(one.rate for one in found) >= RATE,
            {size: one.burst for size, one in zip(sizes, found, strict=True)},
        ),
        Result(
            "followers have done what the burst asked for (events, receipts, mails)",
            f"<= {DRAIN_SECONDS:.0f} s",
            f"{' / '.join(f'{one.drained:.0f} s' for one in found)} {text}",
            max(one.drained for one in found) <= DRAIN_SECONDS,
            {size: [one.drained] for size, one in zip(sizes, found, strict=True)},
            unit="s",
        ),
    ]


def _drained(testbed: Description, started: float) -> float:
    with contextlib.suppress(NeverHappened):
        until(lambda: waiting_work(testbed) == 0, within=DRAIN_SECONDS, what="followers")
        return time.perf_counter() - started
    return DRAIN_SECONDS + 1
