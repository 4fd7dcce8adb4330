"""Benchmark the CPU time of a large firm's start page against that of its case list.

Both pages are measured in alternation on a new instance, as in `cost`.
"""

from __future__ import annotations

import statistics
from dataclasses import replace

from deploy.local.testbed import Testbed
from tests.bench import cost
from tests.bench.growing import demo_crowd
from tests.bench.many_cases import copy_cases
from tests.bench.plain_http import PlainHttp
from tests.bench.report import Result
from tests.bench.submit import database
from tests.bench.workloads import Firm, Workload

CASES, OPEN_CASES, VIEWS, RATIO = 10_000, 500, 300, 1.3
START, LIST = "/saker", "/saker?vis=alle"
OPEN = """
SET session_replication_role = replica;
WITH mix (place, status, ball) AS (VALUES
    (0, 'received', 'utility'), (1, 'in_progress', 'utility'), (2, 'information_requested', 'firm'),
    (3, 'approved', 'nobody'), (4, 'under_construction', 'firm')
), chosen AS (
    SELECT id, row_number() OVER (ORDER BY id) AS number FROM "case"
    WHERE lifecycle = 'decision' ORDER BY id LIMIT %(cases)s
)
UPDATE "case" SET firm_id = %(firm)s, status = mix.status, ball = mix.ball,
    updated_at = now() - chosen.number * interval '1 hour',
    due_at = CASE mix.ball WHEN 'firm' THEN now() + chosen.number * interval '2 hours' END
FROM chosen JOIN mix ON mix.place = mod(chosen.number, 5) WHERE "case".id = chosen.id
"""


def _viewing(path: str) -> Workload:
    async def view(_firm: Firm, http: PlainHttp) -> None:
        answer = await http.request("GET", path, b"")
        assert answer.status == 200, (path, answer.status)

    return Workload(path, VIEWS, view)


def measure() -> list[Result]:
    """Give the demo's firm its open cases, a fifth in each of five statuses, and view the pages."""
    with Testbed() as instance:
        testbed = instance.here
        crowd = demo_crowd(testbed)
        others = replace(crowd, firm_id="benchfirm0")
        copy_cases(testbed.superuser_url, "cases", others, 0, CASES)
        with database(testbed, "cases") as cursor:
            cursor.execute(OPEN, {"firm": crowd.firm_id, "cases": OPEN_CASES})
            cursor.execute('ANALYZE "case"')
            cursor.connection.commit()
        firm, [idle] = Firm(testbed), cost.idle_costs(testbed)
        turns = [
            {path: cost.round_cost(_viewing(path), firm, idle) for path in (START, LIST)}
            for _ in range(cost.ROUNDS + 1)
        ][1:]
    times = {path: [cost.total(turn[path]) for turn in turns] for path in (START, LIST)}
    ratios = [start / listed for start, listed in zip(*times.values(), strict=True)]
    ratio = statistics.median(ratios)
    return [
        Result(
            f"processor time of the start page of a firm with {OPEN_CASES} open cases",
            f"<= {RATIO} times its list",
            f"{statistics.median(times[START]):.1f} ms, {ratio:.2f} ({min(ratios):.2f} to"
            f" {max(ratios):.2f}) times the list's {statistics.median(times[LIST]):.1f} ms",
            ratio <= RATIO,
            {
                f"{process}, {path}": [turn[path][process] for turn in turns]
                for path in times
                for process in ("gateway", "cases", "postgres")
            },
        )
    ]
