"""No submission is lost or duplicated while processes, broker and database are killed.

`SUBMISSIONS` sets the number of cases; `make proofs` uses 1,000. Clients retry with the same
idempotency key until they get a response, as the browser does.
"""

from __future__ import annotations

import os
import sys
import time
from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from random import Random
from typing import Any

import httpx
import pytest
from sqlalchemy import create_engine, text

from deploy.local.description import Description
from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.files import read_types
from tests.journeys.breaking import dying
from tests.journeys.conftest import FIRM_ADMIN
from tests.journeys.phones import Phones
from tests.journeys.visitor import Visitor
from tests.support import seeded
from tests.support.case_forms import complete
from tests.support.waiting import until

pytestmark = [pytest.mark.proof, pytest.mark.own_portal, pytest.mark.timeout(3000)]
SUBMISSIONS = int(os.environ.get("SUBMISSIONS", "12"))
SEED = int(os.environ.get("SEED", "20261124"))
AT_ONCE, TYPE = 4, "VMAL"
PARTS = (
    *("gateway", "cases", "documents", "notify", "identity"),
    *("cases-relay", "documents-relay", "notify-relay", "documents-inspector"),
    *("rabbitmq", "postgres"),
)
FOR_NOW = {429, 502, 503, 504}
RECEIPTS = "SELECT case_id FROM document WHERE letter = 'receipt'"
STORED = 'SELECT id, number FROM "case" WHERE type = :type AND number IS NOT NULL'
TRIED = """
SELECT case_id, max(attempts) FROM delivery
WHERE message = 'case_received' AND channel = 'email' GROUP BY case_id
"""


def insist(firm: Visitor, method: str, path: str, body: dict[str, Any]) -> dict[str, Any]:
    """Retry a request with one idempotency key until it succeeds; return its JSON."""
    key = seeded.identifier()

    def answered() -> httpx.Response | None:
        try:
            answer = firm.request(method, path, json=body, headers={"Idempotency-Key": key})
        except httpx.TransportError:
            return None
        return None if answer.status_code in FOR_NOW else answer

    answer = until(answered, within=300, what=f"an answer to {method} {path}")
    assert answer is not None
    assert answer.is_success, answer.text
    found: dict[str, Any] = answer.json()
    return found


def send_in(firm: Visitor, values: dict[str, Any]) -> tuple[str, str]:
    """Create, fill in and submit a case; return its id and number."""
    case = insist(firm, "POST", "/cases", {"type": TYPE})
    path = f"/cases/{case['case_id']}"
    insist(firm, "PATCH", f"{path}/form", {"version": case["version"], "values": values})
    sent = insist(firm, "POST", f"{path}/actions/submit", {})
    return str(case["case_id"]), str(sent["number"])


class Ledgers:
    """Reads each service's database and the mail that the firm received."""

    def __init__(self, system: Description) -> None:
        self._sandbox = system.sandbox_url
        self._engines = {
            name: create_engine(url, pool_pre_ping=True)  # the test kills the server
            for name, url in system.database_urls.items()
        }

    def rows(self, service: str, query: str, **given: str) -> Sequence[Any]:
        """Run a query on the service's database."""
        with self._engines[service].connect() as connection:
            return connection.execute(text(query), given).all()

    def receipts(self) -> Counter[str]:
        """Count the receipts in the journal by case id."""
        return Counter(case_id for (case_id,) in self.rows("documents", RECEIPTS))

    def mails(self, numbers: Collection[str]) -> Counter[str]:
        """Count the delivered mails by case number."""
        arrived = Phones(self._sandbox).messages(FIRM_ADMIN[0])
        last_words = (str(mail.get("subject", "")).split(" ")[-1] for mail in arrived)
        return Counter(word for word in last_words if word in numbers)

    def close(self) -> None:
        for engine in self._engines.values():
            engine.dispose()


def assert_each_once(ledgers: Ledgers, sent: dict[str, str], earlier: dict[str, str]) -> int:
    """Check that each confirmed case has one row, one number, one receipt and its mail.

    `sent` and `earlier` map case ids to numbers. Returns how many mails were repeated, which is
    allowed only after an attempt whose answer was lost.
    """
    numbers = set(sent.values())
    until(lambda: ledgers.receipts().keys() >= sent.keys(), within=300, what="each receipt")
    until(lambda: ledgers.mails(numbers).keys() == numbers, within=300, what="each mail")
    tries = dict(ledgers.rows("notify", TRIED))
    again = {number for number, count in ledgers.mails(numbers).items() if count > 1}
    assert len(numbers) == len(sent)
    assert dict(ledgers.rows("cases", STORED, type=TYPE)) == {**earlier, **sent}
    receipts = ledgers.receipts()
    assert {case_id: receipts[case_id] for case_id in sent} == dict.fromkeys(sent, 1)
    assert all(tries[case_id] > 1 for case_id, number in sent.items() if number in again)
    return len(again)


@pytest.fixture
def ledgers(testbed: Description) -> Iterator[Ledgers]:
    made = Ledgers(testbed)
    yield made
    made.close()


def test_submissions_take_effect_once_while_components_are_killed(
    testbed: Description, ledgers: Ledgers, capsys: pytest.CaptureFixture[str]
) -> None:
    kind = next(kind for kind in map(CaseType, read_types()) if kind.definition.code == TYPE)
    values = complete(kind)
    earlier = dict(ledgers.rows("cases", STORED, type=TYPE))
    with Visitor(testbed, compares=False) as admin:
        admin.log_in_anew(*FIRM_ADMIN)

        def some(share: int) -> list[tuple[str, str]]:
            with Visitor(testbed, cookies=dict(admin.cookies), compares=False) as firm:
                return [send_in(firm, values) for _ in range(share, SUBMISSIONS, AT_ONCE)]

        started = time.monotonic()
        with dying(testbed, PARTS, Random(SEED)) as deaths, ThreadPoolExecutor(AT_ONCE) as pool:
            sent = dict(pair for pairs in pool.map(some, range(AT_ONCE)) for pair in pairs)
        seconds = time.monotonic() - started

    assert len(sent) == SUBMISSIONS
    again = assert_each_once(ledgers, sent, earlier)
    with capsys.disabled():
        sys.stdout.write(
            f"\nmeasured: {SUBMISSIONS} cases in {seconds:.0f} s while {len(deaths)} parts died: "
            f"0 lost, 0 doubled, {again} mails sent again since their answer was lost\n"
        )
