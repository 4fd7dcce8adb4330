"""Benchmark importing legacy cases twice and reconciling them while a firm reads its list.

`BENCH_CASES` sets the number of cases (100,000).
"""

from __future__ import annotations

import os
import time
from collections.abc import Iterator
from contextlib import ExitStack
from random import Random
from typing import Any

from deploy.local.description import Description
from tests.bench.report import Result, quantile
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.visitor import Visitor

CASES = int(os.environ.get("BENCH_CASES", "100000"))
MINUTES = 10
PIECE = 1000
OWN_SHARE, OPEN_SHARE = 0.05, 0.02
OWN = "311153056"
COLUMNS = (
    *("saksnummer", "sakstype", "status", "tittel", "mottatt", "avsluttet", "orgnr", "foretak"),
    *("gnr", "adresse", "tiltakshaver"),
)
OTHERS = ("312124718", "313264688", "314007913", "")
"""The organisation numbers of other demo firms, and an empty one for no firm."""
ALONE, PAUSE_SECONDS = 60, 0.25


def row(number: int) -> list[str]:
    """Return an import row, deterministic for each number."""
    dice = Random(number)
    is_open = dice.random() < OPEN_SHARE
    own = dice.random() < OWN_SHARE
    year = 2025 if is_open else dice.randrange(1999, 2025)
    day = f"{dice.randrange(1, 28):02}.{dice.randrange(1, 13):02}.{year}"
    orgnr = OWN if own else dice.choice(OTHERS[:3] if is_open else OTHERS)
    return [
        f"{year}/{number}",
        dice.choice(("Rørleggermelding", "FORH", "SAN")),
        "Under behandling" if is_open else "Avsluttet",
        dice.choice(("Ny stikkledning", "Bytte av vannmåler", "Omlegging av spillvann")),
        day,
        "" if is_open else day,
        orgnr,
        f"Firma {orgnr}",
        f"4601-{dice.randrange(1, 399)}/{dice.randrange(1, 900)}",
        f"Eksempelveien {dice.randrange(1, 200)}",
        "Per Eier",
    ]


class Import:
    """An administrator who runs the import, and a firm user who reads during it."""

    def __init__(self, administrator: Visitor, firm: Visitor) -> None:
        self.administrator, self.firm = administrator, firm
        self.waited: list[float] = []

    def bring(self, upload: str) -> tuple[float, dict[str, int], Any]:
        """Run one import; return its duration in seconds, the row counts and the report."""
        started, reported = time.monotonic(), {"new": 0, "changed": 0, "unchanged": 0}
        for first in range(0, CASES, PIECE):
            rows = [row(number) for number in range(first, min(first + PIECE, CASES))]
            body = {"upload": upload, "columns": COLUMNS, "rows": rows, "first_line": first + 2}
            staged = self.administrator.post("/operator/imports/rows", body)
            reported = {name: number + staged[name] for name, number in reported.items()}
        self.administrator.post("/operator/imports/run", {"go": True})
        while (found := self.administrator.get("/operator/imports"))["running"]:
            for _ in range(20):
                self.read()
        return time.monotonic() - started, reported, found

    def read(self) -> None:
        """Request the firm's case list once and record the latency."""
        started = time.perf_counter()
        self.firm.get("/cases")
        self.waited.append((time.perf_counter() - started) * 1000)
        time.sleep(PAUSE_SECONDS)

    def own(self) -> int:
        """Count the imported cases that the firm can see."""
        return sum(1 for _ in self._own())

    def _own(self) -> Iterator[str]:
        cursor = ""
        while cursor is not None:
            requested = {"limit": 100, "cursor": cursor}
            page = self.firm.get("/cases", params=requested)
            yield from (each["number"] for each in page["items"] if "/" in (each["number"] or ""))
            cursor = page["next"]


def measure(testbed: Description) -> list[Result]:
    """Import twice, then compare the file's rows with the cases that the firm sees."""
    with ExitStack() as stack:
        administrator = stack.enter_context(Visitor(testbed, "operator", compares=False))
        firm = stack.enter_context(Visitor(testbed, compares=False))
        administrator.log_in_anew(*STAFF["administrator"])
        firm.log_in_anew(*FIRM_ADMIN)
        work = Import(administrator, firm)
        for _ in range(ALONE):
            work.read()
        alone, work.waited = work.waited, []
        first, made, report = work.bring("first")
        meanwhile = work.waited
        again, repeated, after = work.bring("second")
        wanted = sum(1 for number in range(CASES) if row(number)[6] == OWN)
        seen = work.own()
    right = (made["new"], repeated["unchanged"], after["done"], after["missing"], seen) == (
        *(CASES, CASES, CASES, 0),
        wanted,
    )
    p95 = quantile(alone, 0.95), quantile(meanwhile, 0.95)
    return [
        Result(
            f"{CASES:,} legacy cases brought in, in again, and reconciled",
            f"<= {MINUTES} min, none twice, none missing, each firm its own",
            f"{first:.0f} s, again {again:.0f} s; {report['done']:,} made, "
            f"{repeated['new']} twice, "
            f"{after['missing']} missing; the firm sees {seen:,} of {wanted:,}; "
            f"its list meanwhile p95 {p95[1]:.0f} ms, before {p95[0]:.0f} ms",
            right and first <= MINUTES * 60,
            {"before": alone, "meanwhile": meanwhile},
        )
    ]
