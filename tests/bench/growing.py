"""Run the list, report and submit benchmarks at three database sizes, or those in `BENCH_SIZES`."""

from __future__ import annotations

import os
from collections.abc import Collection
from typing import Any

from deploy.local.description import Description
from tests.bench import lists, reports, submit
from tests.bench.many_cases import Crowd, copy_cases
from tests.bench.people import logged_in
from tests.bench.report import Result

SIZES = [int(size) for size in os.environ.get("BENCH_SIZES", "10000,100000,1000000").split(",")]
# The list benchmark runs first at each size, because the submit benchmark adds cases.
MEASURED: dict[str, Any] = {"lists": lists, "reports": reports, "submit": submit}


def measure(testbed: Description, wanted: Collection[str]) -> dict[str, list[Result]]:
    """Grow the utility to each size, and run the wanted benchmarks at each."""
    crowd = demo_crowd(testbed)
    found: dict[str, dict[int, Any]] = {name: {} for name in MEASURED if name in wanted}
    for before, size in zip((0, *SIZES), SIZES, strict=False):
        copy_cases(testbed.superuser_url, "cases", crowd, before, size)
        for name, by_size in found.items():
            by_size[size] = MEASURED[name].at(testbed, size)
    return {name: MEASURED[name].results(by_size) for name, by_size in found.items()}


def demo_crowd(testbed: Description) -> Crowd:
    """Return the demo's utility, firm and caseworker, to whom generated cases belong."""
    firm, worker = logged_in(testbed, "contractor").me, logged_in(testbed, "operator").me
    acting = next(one for one in firm["firms"] if one["firm_id"] == firm["firm_id"])
    return Crowd(
        utility=firm["utility"],
        firm_id=firm["firm_id"],
        firm_name=acting["name"],
        firm_orgnr=acting["orgnr"],
        worker_id=worker["person_id"],
    )
