"""Benchmark a year's report, as JSON and as a page, at each database size (see `growing`).

The generated cases span 2,000 days, so a million of them give the year about 180,000. Each gets a
handling round, spread over all case types with a long tail of durations, and every fifth an order.
"""

from __future__ import annotations

import asyncio
import json
import time
from contextlib import closing
from dataclasses import dataclass
from datetime import timedelta

import psycopg2

from deploy.local.description import Description
from services.chassis import clock
from tests.bench.people import logged_in
from tests.bench.plain_http import PlainHttp
from tests.bench.report import Result

ROUNDS = 20
MAX_MS = 1000.0
MIN_SHARE = 0.1
"""The share of all cases that the year must have answered, or the measurement means nothing."""
PATHS = {"JSON": "/api/v1/operator/reports/handling-times", "page": "/rapporter"}

ADD_ROUNDS = """
INSERT INTO handling_round
SELECT id, 1, utility, codes[1 + floor(random() * cardinality(codes))], day,
    CASE WHEN ended THEN day + days END, CASE WHEN ended THEN status END,
    CASE WHEN ended AND random() < 0.3 THEN floor(days * random()) ELSE 0 END,
    CASE WHEN status = 'information_requested' THEN day END,
    CASE WHEN ended AND status <> 'withdrawn' THEN days <= 28 END
FROM (
    SELECT id, utility, ball = 'nobody' AS ended, CAST(received_at AS date) AS day,
        CASE WHEN status IN ('closed', 'under_construction') THEN 'approved' ELSE status END
            AS status,
        least(current_date - CAST(received_at AS date),
            CAST(-20 * ln(1 - random()) AS integer)) AS days
    FROM "case" WHERE id LIKE '0bench%') AS generated,
    (SELECT array_agg(DISTINCT code) AS codes FROM case_type_version) AS types
ON CONFLICT DO NOTHING
"""
ADD_STAGES = """
UPDATE handling_round SET untaken_days = (ended_on - started_on - firm_days) / 4, opinion_days = 0,
    approval_days = (ended_on - started_on - firm_days) / 8
WHERE ended_on IS NOT NULL AND untaken_days IS NULL AND case_id LIKE '0bench%'
"""
"""Generated cases have no history from which the periodic task could derive their stages."""
ADD_ORDERS = """
INSERT INTO work_order (id, utility, number, case_id, firm_id, firm, kind, status, urgent, place,
    zone, crew, starts_at, ends_at, details, wasted_trips, log, created_at)
SELECT id, utility, 'B-' || number, id, firm_id,
    jsonb_build_object('firm_id', firm_id, 'name', firm_name, 'orgnr', firm_orgnr),
    (ARRAY['shut_off', 'turn_on', 'inspection'])[1 + floor(random() * 3)], 'done', false, place,
    zone, '', received_at + interval '4 days', received_at + interval '4 days 2 hours', '{}', 0,
    jsonb_build_array(jsonb_build_object(
        'at', received_at, 'action', 'complete', 'status', 'done', 'by', 'Lag nord')),
    received_at
FROM "case" WHERE id LIKE '0bench%' AND right(id, 1) IN ('0', '5') AND ball = 'nobody'
ON CONFLICT DO NOTHING
"""


@dataclass(frozen=True)
class Measured:
    """The latencies at one size in milliseconds, and the number of cases received in the year."""

    series: dict[str, list[float]]
    received: int


def at(testbed: Description, size: int) -> Measured:
    """Add rounds and orders to the generated cases, and request the past year's report."""
    _add_rounds_and_orders(testbed.superuser_url)
    return asyncio.run(
        _measure(PlainHttp(testbed.port, logged_in(testbed, "operator").headers), size)
    )


def _add_rounds_and_orders(superuser_url: str) -> None:
    address = superuser_url.replace("postgresql+psycopg2", "postgresql").rpartition("/")[0]
    with closing(psycopg2.connect(f"{address}/cases")) as connection:
        connection.autocommit = True
        with connection.cursor() as cursor:
            for statement in (
                "SET session_replication_role = replica",
                "SELECT setseed(0.28)",
                ADD_ROUNDS,
                ADD_STAGES,
                ADD_ORDERS,
                "VACUUM (ANALYZE) handling_round, work_order",
                "CHECKPOINT",
            ):
                cursor.execute(statement)


async def _measure(http: PlainHttp, size: int) -> Measured:
    year = f"?since={clock.today() - timedelta(days=364)}"
    series: dict[str, list[float]] = {name: [] for name in PATHS}
    bodies = {}
    for name, path in PATHS.items():
        for _ in range(ROUNDS):
            started = time.perf_counter()
            answer = await http.request("GET", path + year)
            series[name].append((time.perf_counter() - started) * 1000)
            assert answer.status == 200, (path, answer.body[:200])
            bodies[name] = answer.body
    await http.close()
    report = json.loads(bodies["JSON"])
    assert report["total"]["answered"] >= MIN_SHARE * size, report["total"]
    assert report["backlog"]["total"]["cases"], "no backlog"
    assert report["orders"], "no orders"
    return Measured(series, report["total"]["received"])


def results(by_size: dict[int, Measured]) -> list[Result]:
    """Return one result for the API and one for the page. No request is discarded as warm-up."""
    years = " / ".join(f"{each.received:,}" for each in by_size.values())
    found = []
    for name in PATHS:
        series = {f"{size:,}": each.series[name] for size, each in by_size.items()}
        slowest = [max(values) for values in series.values()]
        measured = (
            f"slowest {' / '.join(f'{value:.0f}' for value in slowest)} ms"
            f" at {' / '.join(series)} cases, of which {years} in the year"
        )
        aim = f"every request < {MAX_MS:.0f} ms"
        found.append(
            Result(f"a year's report, {name}", aim, measured, max(slowest) < MAX_MS, series)
        )
    return found
