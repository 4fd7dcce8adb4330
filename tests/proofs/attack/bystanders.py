"""Legitimate users whose latency is measured during the attack."""

from __future__ import annotations

import asyncio
import json
import time
from dataclasses import dataclass, field

from deploy.local.description import Description
from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.files import read_types
from tests.bench.people import Person
from tests.bench.plain_http import PlainHttp
from tests.bench.submit import BUSY, TYPE
from tests.journeys.phones import Phones
from tests.proofs.attack.attackers import emergency
from tests.support import seeded
from tests.support.case_forms import complete

ON_CALL = "+4799900001"
PAUSE_SECONDS = 0.3
REPORT_EVERY_SECONDS = 20.0
LONGEST_WAIT = 60.0


@dataclass
class Bystanders:
    """A firm that submits cases, a caseworker who reads them, and a genuine emergency reporter."""

    testbed: Description
    firm: Person
    worker: Person
    milliseconds: dict[str, list[float]] = field(default_factory=dict)
    refused: list[str] = field(default_factory=list)
    heard_after: list[float] = field(default_factory=list)
    """Seconds from each genuine report until the on-call phone receives its details."""

    async def run(self, stop: asyncio.Event, *, emergencies: bool) -> None:
        """Run the users until `stop` is set."""
        work = [self._submit(stop), self._handle(stop)]
        await asyncio.gather(*work, *([self._report(stop)] if emergencies else []))

    async def _submit(self, stop: asyncio.Event) -> None:
        kind = next(k for k in map(CaseType, read_types()) if k.definition.code == TYPE)
        values = complete(kind)
        http = self._connection(self.firm, "203.0.113.10")
        while not stop.is_set():
            case = await self._timed(http, "POST", "/cases", {"type": TYPE})
            path = f"/cases/{case['case_id']}"
            form = {"version": case["version"], "values": values}
            await self._timed(http, "PATCH", f"{path}/form", form)
            await self._timed(http, "POST", f"{path}/actions/submit", {})
            await asyncio.sleep(PAUSE_SECONDS)
        await http.close()

    async def _handle(self, stop: asyncio.Event) -> None:
        http = self._connection(self.worker, "203.0.113.20")
        while not stop.is_set():
            page = await self._timed(http, "GET", "/cases")
            if page.get("items"):
                await self._timed(http, "GET", f"/cases/{page['items'][0]['case_id']}")
            await asyncio.sleep(PAUSE_SECONDS)
        await http.close()

    async def _report(self, stop: asyncio.Event) -> None:
        phones, number = Phones(self.testbed.sandbox_url), 0
        while not stop.is_set():
            number += 1
            marker = f"ekte-{seeded.word()}"
            http = PlainHttp(
                self.testbed.port,
                {"Host": self.firm.headers["Host"], "X-Forwarded-For": f"203.0.113.{100 + number}"},
            )
            started = time.perf_counter()
            body = json.dumps(emergency(marker)).encode()
            answer = await http.request(
                "POST", "/api/v1/emergencies", body, Idempotency_Key=seeded.identifier()
            )
            await http.close()
            if answer.status != 201:
                self.refused.append(f"emergency {answer.status}")
            while not await asyncio.to_thread(_has_received, phones, marker):
                if time.perf_counter() - started > LONGEST_WAIT:
                    break
                await asyncio.sleep(0.1)
            self.heard_after.append(time.perf_counter() - started)
            await _pause(stop, REPORT_EVERY_SECONDS)

    def _connection(self, person: Person, address: str) -> PlainHttp:
        return PlainHttp(self.testbed.port, {**person.headers, "X-Forwarded-For": address})

    async def _timed(
        self, http: PlainHttp, method: str, path: str, body: object = None
    ) -> dict[str, object]:
        """Send a request and record its latency, including retries while the server is busy."""
        started, key = time.perf_counter(), seeded.identifier()
        sent = b"" if body is None else json.dumps(body).encode()
        answer = await http.request(method, f"/api/v1{path}", sent, Idempotency_Key=key)
        while answer.status in BUSY and time.perf_counter() - started < LONGEST_WAIT:
            await asyncio.sleep(PAUSE_SECONDS)
            answer = await http.request(method, f"/api/v1{path}", sent, Idempotency_Key=key)
        what = path.rpartition("/")[2] if "actions" in path or "form" in path else method
        self.milliseconds.setdefault(what, []).append((time.perf_counter() - started) * 1000)
        if answer.status >= 400:
            self.refused.append(f"{method} {path} {answer.status}")
            return {}
        return dict(json.loads(answer.body))


def _has_received(phones: Phones, marker: str) -> bool:
    return any(marker in str(message["body"]) for message in phones.messages(ON_CALL))


async def _pause(stop: asyncio.Event, seconds: float) -> None:
    try:
        async with asyncio.timeout(seconds):
            await stop.wait()
    except TimeoutError:
        return
