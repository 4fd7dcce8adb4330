"""The requests whose processor time `cost` compares between two versions."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from functools import cache
from typing import Any

from deploy.local.description import Description
from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.files import read_types
from tests.bench.people import IGNORED
from tests.bench.plain_http import PlainHttp
from tests.bench.submit import TYPE
from tests.journeys.conftest import FIRM_ADMIN
from tests.journeys.visitor import API, Visitor
from tests.support import seeded
from tests.support.case_forms import complete

AT_ONCE = 8
PAGE_SIZE = 20


class Firm:
    """A firm's administrator, logged in to one instance, and the cases that they have submitted."""

    def __init__(self, testbed: Description) -> None:
        self.testbed = testbed
        self.submitted: list[str] = []
        with Visitor(testbed, compares=False) as visitor:
            visitor.log_in_anew(*FIRM_ADMIN)
            self.headers = {n: v for n, v in visitor.headers().items() if n not in IGNORED}


@dataclass(frozen=True)
class Workload:
    """One unit of work, and the number of units in a round."""

    name: str
    times: int
    once: Callable[[Firm, PlainHttp], Awaitable[None]]

    def run(self, firm: Firm) -> None:
        """Do one round, on `AT_ONCE` connections."""
        left = iter(range(self.times))

        async def client() -> None:
            http = PlainHttp(firm.testbed.port, firm.headers)
            for _ in left:
                await self.once(firm, http)
            await http.close()

        async def clients() -> None:
            await asyncio.gather(*(client() for _ in range(AT_ONCE)))

        asyncio.run(clients())


async def _call(http: PlainHttp, method: str, path: str, body: object = None) -> Any:
    sent = b"" if body is None else json.dumps(body).encode()
    answer = await http.request(method, API + path, sent, Idempotency_Key=seeded.identifier())
    assert answer.status < 300, (path, answer.status, answer.body[:300])
    return json.loads(answer.body)


@cache
def _answers() -> dict[str, Any]:
    kind = next(k for k in map(CaseType, read_types()) if k.definition.code == TYPE)
    return complete(kind, more=lambda field: field.name == "handed_out_on")  # 0.5 requires it


async def _register(firm: Firm, http: PlainHttp) -> None:
    case = await _call(http, "POST", "/cases", {"type": TYPE})
    path = f"/cases/{case['case_id']}"
    await _call(http, "PATCH", f"{path}/form", {"version": case["version"], "values": _answers()})
    await _call(http, "POST", f"{path}/actions/submit", {})
    firm.submitted.append(case["case_id"])


async def _read(firm: Firm, http: PlainHttp) -> None:
    await _call(http, "GET", f"/cases/{seeded.generator().choice(firm.submitted)}")


async def _list(_firm: Firm, http: PlainHttp) -> None:
    page = await _call(http, "GET", f"/cases?type={TYPE}&limit={PAGE_SIZE}")
    assert len(page["items"]) == PAGE_SIZE


REGISTRATION = Workload("a registered case with all that follows", 64, _register)
WORKLOADS = (
    REGISTRATION,
    Workload("one case read", 600, _read),
    Workload(f"a filtered list page of {PAGE_SIZE}", 400, _list),
)
"""In this order: the reads use the cases that were registered."""
