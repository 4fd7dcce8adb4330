"""Clients that submit cases through the load balancer, and a record of what they experienced."""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import Any

import httpx

from deploy.local.description import Description
from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.files import read_types
from services.chassis import clock
from tests.journeys.conftest import FIRM_ADMIN
from tests.journeys.visitor import Visitor
from tests.proofs.test_submissions import FOR_NOW, TYPE
from tests.support import seeded
from tests.support.case_forms import complete
from tests.support.inputs import pdf_fdv_separator
from tests.support.waiting import until

CLIENTS = 4
RETRY_SECONDS = 0.25
GIVE_UP_SECONDS = 120.0


@dataclass
class Exchange:
    """One request, from its first attempt to its successful answer. Times are monotonic."""

    began: float
    ended: float | None = None
    failures: list[str] = field(default_factory=list)


def demo_firm(testbed: Description) -> Callable[[], Visitor]:
    """Log in, and return a function that makes clients of that session."""
    with Visitor(testbed, compares=False) as admin:
        admin.log_in_anew(*FIRM_ADMIN)
    return lambda: Visitor(testbed, cookies=dict(admin.cookies), compares=False)


class Load:
    """The firm's clients. With `retries`, a request is repeated with its idempotency key."""

    def __init__(self, client: Callable[[], Visitor], *, retries: bool) -> None:
        self.client = client
        """Returns a signed-in client with its own keep-alive connection."""
        self.exchanges: list[Exchange] = []
        self.confirmed: dict[str, str] = {}
        """The number of each case whose submission was confirmed, by case id."""
        self._retries = retries
        kind = next(kind for kind in map(CaseType, read_types()) if kind.definition.code == TYPE)
        self._values, self._pdf = complete(kind), pdf_fdv_separator()

    @contextmanager
    def running(self, every: float, at_least: int = 0) -> Iterator[None]:
        """Submit a case every `every` seconds during the block, and then until `at_least`."""
        done = threading.Event()

        def work() -> None:
            with self.client() as firm:
                due = clock.monotonic()
                while not done.is_set() or len(self.confirmed) < at_least:
                    self.submit(firm)
                    due += every * CLIENTS
                    done.wait(due - clock.monotonic())

        with ThreadPoolExecutor(CLIENTS) as pool:
            workers = [pool.submit(work) for _ in range(CLIENTS)]
            try:
                yield
            except BaseException:
                at_least = 0
                raise
            finally:
                done.set()
            for worker in workers:
                worker.result()

    def submit(self, firm: Visitor) -> str:
        """Create, fill in, submit and read a case; return its id."""
        case = self.request(firm, "POST", "/cases", json={"type": TYPE})
        path, form = f"/cases/{case['case_id']}", {"version": case["version"]}
        self.request(firm, "PATCH", f"{path}/form", json={**form, "values": self._values})
        sent = self.request(firm, "POST", f"{path}/actions/submit", json={})
        self.confirmed[case["case_id"]] = sent["number"]
        assert self.request(firm, "GET", path)["number"] == sent["number"]
        return str(case["case_id"])

    def upload(self, firm: Visitor, case_id: str) -> None:
        """Upload a PDF that no earlier upload equals, and wait until it has been inspected."""
        content = self._pdf + f"%{seeded.identifier()}\n".encode()
        body = {"filename": "fdv.pdf", "size": len(content), "kind": "ANNET"}

        def begun() -> Any:
            # documents answers 404 until it has consumed the case's first event.
            return self.request(firm, "POST", f"/cases/{case_id}/uploads", json=body, pending=404)

        upload = until(begun, within=GIVE_UP_SECONDS, what="an upload")
        [part] = upload["parts"]
        self.request(firm, "PUT", part["url"], content=content)
        stored = self.request(firm, "POST", f"/uploads/{upload['upload_id']}/complete", json={})
        path = f"/documents/{stored['document_id']}"
        until(
            lambda: self.request(firm, "GET", path)["state"] == "accepted",
            within=GIVE_UP_SECONDS,
            what="the file's inspection",
        )

    def request(
        self, firm: Visitor, method: str, path: str, pending: int = 0, **options: Any
    ) -> Any:
        """Return the JSON answer, or None for the status `pending`. Any other refusal fails."""
        exchange, key = Exchange(clock.monotonic()), seeded.identifier()
        self.exchanges.append(exchange)
        while True:
            try:
                answer = firm.request(method, path, headers={"Idempotency-Key": key}, **options)
            except httpx.TransportError as problem:
                exchange.failures.append(type(problem).__name__)
            else:
                if answer.status_code not in FOR_NOW:
                    break
                exchange.failures.append(f"{answer.status_code} {answer.text[:200]}")
            may_retry = self._retries and clock.monotonic() - exchange.began < GIVE_UP_SECONDS
            assert may_retry, f"{method} {path}: {exchange.failures[-1]}"
            threading.Event().wait(RETRY_SECONDS)
        exchange.ended = clock.monotonic()
        if answer.status_code == pending:
            return None
        assert answer.is_success, f"{method} {path}: {answer.status_code} {answer.text}"
        return answer.json() if answer.content else None

    def disruption(self, since: float) -> tuple[float, int]:
        """Wait for the requests in progress, and measure those that ended after `since`.

        Returns the seconds until the last one that failed had succeeded, and how many failed.
        """
        exchanges = list(self.exchanges)
        until(
            lambda: all(each.ended for each in exchanges),
            within=GIVE_UP_SECONDS,
            what="the requests in progress",
        )
        late = [each.ended - since for each in exchanges if each.failures and each.ended]
        late = [seconds for seconds in late if seconds > 0]
        return max(late, default=0.0), len(late)
