"""Consumers of the feed miss nothing while processes, broker and database are killed.

`FEED_CASES` sets the number of cases; `make proofs` uses 1,000. Without it the test is skipped.
"""

from __future__ import annotations

import os
import sys
import threading
import time
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from dataclasses import dataclass, field
from random import Random
from typing import Any

import httpx
import pytest

from deploy.local.description import Description
from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.files import read_types
from tests.journeys.breaking import dying
from tests.journeys.visitor import Visitor
from tests.proofs.authorization.callers import town
from tests.proofs.test_submissions import FOR_NOW, SEED, TYPE, insist, send_in
from tests.support.case_forms import complete
from tests.support.waiting import until

CASES = int(os.environ.get("FEED_CASES", "1000"))
pytestmark = [pytest.mark.own_portal, pytest.mark.timeout(3000), pytest.mark.proof]
AT_ONCE = 8
PARTS = ("cases", "cases", "gateway", "identity", "cases-relay", "rabbitmq", "postgres")
STEPS = ["case.created", "case.submitted", "case.message_sent"]


@dataclass
class Consumer:
    """A client with an API key that follows a feed, and stores its cursor after each page."""

    visitor: Visitor
    secret: str
    cursor: str = ""
    seen: list[dict[str, Any]] = field(default_factory=list)

    def read(self) -> Any:
        """Return the next page, or None while the portal is unavailable."""
        headers = {"Authorization": f"Bearer {self.secret}"}
        try:
            answer = self.visitor.request(
                "GET", f"/feed?cursor={self.cursor}&limit=50", headers=headers
            )
        except httpx.TransportError:
            return None
        if answer.status_code in FOR_NOW:
            return None
        assert answer.is_success, answer.text
        return answer.json()

    def follow(self, stop: threading.Event) -> None:
        while not stop.wait(0.6):  # within a key's rate limit
            if page := self.read():
                self.seen += page["items"]
                self.cursor = page["next"]

    def by_case(self) -> dict[str, list[str]]:
        found = defaultdict(list)
        for change in list(self.seen):
            if change["type"] in STEPS:  # a routing rule may add others
                found[change["case_id"]].append(change["type"])
        return dict(found)

    def assert_in_order(self) -> None:
        numbers = [change["sequence"] for change in self.seen]
        assert numbers == list(range(numbers[0], numbers[0] + len(numbers)))
        revisions: dict[str, int] = {}
        for change in self.seen:
            assert change["revision"] >= revisions.get(change["case_id"], 0)
            revisions[change["case_id"]] = change["revision"]


def consumer_of(owner: Visitor, path: str, stack: ExitStack) -> Consumer:
    """Create a key, and a consumer that starts at the end of the owner's feed."""
    secret = owner.post(path, {"name": "Endringer", "scopes": ["cases:read"]})["secret"]
    visitor = stack.enter_context(Visitor(owner.testbed, owner.portal, compares=False))
    return Consumer(visitor, secret, owner.get("/feed?limit=1")["latest"])


def test_consumers_see_every_change_in_order_and_nothing_of_another_firm(
    testbed: Description, capsys: pytest.CaptureFixture[str]
) -> None:
    values = complete(
        next(kind for kind in map(CaseType, read_types()) if kind.definition.code == TYPE)
    )
    with town(testbed) as here, ExitStack() as stack:
        firms = [here["firm_admin"], here["other"]]
        consumers = [consumer_of(firm, "/firm/api-keys", stack) for firm in firms]
        consumers.append(consumer_of(here["administrator"], "/operator/api-keys", stack))

        def some(share: int) -> list[str]:
            sent = []
            with Visitor(testbed, cookies=dict(firms[share % 2].cookies), compares=False) as firm:
                for _ in range(share, CASES, AT_ONCE):
                    sent.append(send_in(firm, values)[0])
                    insist(firm, "POST", f"/cases/{sent[-1]}/messages", {"text": "Sendt"})
            return sent

        stop, started = threading.Event(), time.monotonic()
        pool = stack.enter_context(ThreadPoolExecutor(AT_ONCE + len(consumers)))
        stack.callback(stop.set)
        following = [pool.submit(consumer.follow, stop) for consumer in consumers]
        with dying(testbed, PARTS, Random(SEED), pause=8) as deaths:
            shares = list(pool.map(some, range(AT_ONCE)))
        seconds = time.monotonic() - started
        own = [[case for share in shares[side::2] for case in share] for side in (0, 1)]
        expected = [
            *(dict.fromkeys(cases, STEPS) for cases in own),
            dict.fromkeys(own[0] + own[1], STEPS[1:]),
        ]

        def has_all() -> bool:
            counts = (sum(map(len, each.by_case().values())) for each in consumers)
            wanted = (sum(map(len, each.values())) for each in expected)
            return any(each.done() for each in following) or all(
                map(int.__ge__, counts, wanted, strict=True)
            )

        until(has_all, within=300, what="the last changes")
        stop.set()
        for each in following:
            each.result()

    assert len(expected[2]) == CASES
    for consumer, wanted in zip(consumers, expected, strict=True):
        assert consumer.by_case() == wanted
        consumer.assert_in_order()
    for consumer, cases in zip(consumers, own, strict=False):
        assert {change["case_id"] for change in consumer.seen} == set(cases)
    with capsys.disabled():
        sys.stdout.write(
            f"\nmeasured: {CASES} cases of 2 firms in {seconds:.0f} s while {len(deaths)} parts "
            f"died: {sum(len(each.seen) for each in consumers)} changes read by 3 consumers, "
            "0 missing, 0 repeated, 0 out of order, 0 of another firm\n"
        )
