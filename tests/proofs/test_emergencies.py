"""Every accepted emergency report promptly reaches the on-call phone, despite crashes.

`RINGS` is the number of calls timed behind 2,000 ordinary SMS, and `REPORTS` the number of reports
sent while components are killed at random. `make proofs` uses 60 and 1,000. The ordinary suite
sends a few and prints the times without asserting on them.
"""

from __future__ import annotations

import json
import os
import sys
import time
from collections.abc import Iterator
from contextlib import suppress
from datetime import datetime
from pathlib import Path
from random import Random
from typing import Any

import httpx
import pytest
from sqlalchemy import create_engine, func, insert, select

from deploy.local.description import Description
from deploy.local.testbed import Testbed
from services.chassis import clock
from services.notify.delivery.model.deliveries import Delivery
from services.notify.delivery.rules.call_limits import MAX_CALLS, MAX_SMS, RATE_WINDOW
from tests.bench.report import quantile
from tests.journeys.breaking import dying
from tests.journeys.phones import NO_CERTIFICATES, Phones
from tests.proofs.attack.attackers import emergency
from tests.support import seeded
from tests.support.waiting import NeverHappened, until

pytestmark = [pytest.mark.proof, pytest.mark.timeout(2400)]
JUDGED = "REPORTS" in os.environ
REPORTS = int(os.environ.get("REPORTS", "20"))
RINGS = int(os.environ.get("RINGS", "2"))
RANDOM = Random(int(os.environ.get("SEED", "20261124")))
ON_CALL = {"fjordby": "+4799900001", "vestvik": "+4799900004"}
"""The on-call phone number at each utility."""
AHEAD = 2000
SECONDS_BETWEEN_REPORTS = 1.3 * RATE_WINDOW.total_seconds() / (MAX_SMS[0] * len(ON_CALL))
"""New reports stay below the phones' SMS limit. Their escalations must leave them room."""
MAX_SECONDS = 30
"""From a report's acceptance to its first page, which may have to wait for a restart."""
PARTS = (
    "gateway",
    "notify",
    "notify-relay",
    "lifeline",
    "rabbitmq",
    "postgres",
    "identity",
    "cases",
)


@pytest.fixture(scope="module")
def testbed() -> Iterator[Description]:
    """Start a private testbed, so that other tests have not used up the call rate limits."""
    with Testbed() as system:
        yield system.here


def report(system: Description, utility: str, marker: str, number: int) -> datetime:
    """Submit a report, retrying as the form does, and return when it was accepted."""
    key, address = (
        seeded.identifier(),
        f"127.{55 + number // 60000}.{number // 250 % 250}.{number % 250 + 1}",
    )
    transport = httpx.HTTPTransport(NO_CERTIFICATES, local_address=address)
    with httpx.Client(transport=transport, timeout=10) as outsider:

        def is_accepted() -> bool:
            try:
                answer = outsider.post(
                    f"http://127.0.0.1:{system.port}/api/v1/emergencies",
                    json={**emergency(marker), "utility": utility},
                    headers={"Host": f"localhost:{system.port}", "Idempotency-Key": key},
                )
            except httpx.TransportError:
                return False
            return answer.status_code == 201

        until(is_accepted, within=120, what=f"an answer to {marker}")
    return clock.now()


def arrival_times(system: Description, *kinds: str) -> dict[str, list[datetime]]:
    """Map each report's marker to the times at which an on-call phone received it."""
    reported: dict[str, list[datetime]] = {}
    for phone in ON_CALL.values():
        for message in Phones(system.sandbox_url).messages(phone):
            for word in str(message["body"]).replace(".", " ").replace(",", " ").split():
                if word.startswith("sted-") and message["kind"] in kinds:
                    reported.setdefault(word, []).append(datetime.fromisoformat(message["sent_at"]))
    return reported


def print_measurement(capsys: pytest.CaptureFixture[str], measured: str) -> None:
    """Print a measurement, bypassing pytest's capture."""
    with capsys.disabled():
        sys.stdout.write(f"\nmeasured: {measured}\n")


def keep_texts_ahead(database: str) -> None:
    """Top up the queue to `AHEAD` ordinary SMS that are already due."""
    engine = create_engine(database)
    with engine.begin() as connection:
        due = select(func.count()).where(
            Delivery.urgency == "ordinary", Delivery.execute_after <= clock.now()
        )
        missing = AHEAD - connection.execute(due).scalar_one()
        if missing > 0:
            connection.execute(insert(Delivery), [text_to(number) for number in range(missing)])
    engine.dispose()


def text_to(number: int) -> dict[str, Any]:
    """Return the delivery row of an ordinary SMS about a changed mobile number."""
    now = clock.now()
    return {
        "id": seeded.identifier(),
        "dedup_key": seeded.identifier(),
        "cause": "proof",
        "utility": "fjordby",
        "channel": "sms",
        "message": "mobile_enrolled",
        "urgency": "ordinary",
        "recipient": f"+4790{number:06d}",
        "language": "nb",
        "values": {"at": "i dag"},
        "state": "waiting",
        "attempts": 0,
        "execute_after": now,
        "trace": "proof",
        "created_at": now,
        "updated_at": now,
    }


def test_on_call_phone_is_called_promptly_behind_2000_queued_sms(
    testbed: Description, capsys: pytest.CaptureFixture[str]
) -> None:
    settings = json.loads(Path(testbed.environment_file).read_text())["notify"]
    after: list[float] = []
    while len(after) < RINGS:
        keep_texts_ahead(settings["DATABASE_URL"])
        after += [time_call(testbed, utility, len(after) + n) for n, utility in enumerate(ON_CALL)]
        if len(after) < RINGS:  # stay below each phone's calls per minute
            time.sleep(RATE_WINDOW.total_seconds() / MAX_CALLS)
    p50, p99 = quantile(after, 0.5), quantile(after, 0.99)
    print_measurement(
        capsys, f"{len(after)} calls behind {AHEAD} texts: p50 {p50:.2f} s, p99 {p99:.2f} s"
    )
    if JUDGED:
        assert p50 <= 1
        assert p99 <= 5


def time_call(system: Description, utility: str, number: int) -> float:
    """Return the seconds from a report to its call, and acknowledge the call by pressing 1."""
    marker, sent = f"sted-ring-{number}", clock.now()
    report(system, utility, marker, number)
    rung = until(lambda: arrival_times(system, "call").get(marker), within=90, what=marker) or []
    messages = Phones(system.sandbox_url).messages(ON_CALL[utility])
    call = next(each for each in messages if each["kind"] == "call" and marker in each["body"])
    pressed = {"call": call["id"], "digit": "1"}
    httpx.post(f"{system.sandbox_url}/api/press", json=pressed, timeout=20).raise_for_status()
    return (min(rung) - sent).total_seconds()


def test_every_report_is_delivered_while_components_are_killed(
    testbed: Description, capsys: pytest.CaptureFixture[str]
) -> None:
    accepted = {}
    with dying(testbed, PARTS, RANDOM) as deaths:
        for number in range(REPORTS):
            marker, utility = f"sted-{number}", list(ON_CALL)[number % len(ON_CALL)]
            accepted[marker] = report(testbed, utility, marker, 1000 + number)
            time.sleep(SECONDS_BETWEEN_REPORTS)

    def arrived() -> dict[str, list[datetime]]:
        return arrival_times(testbed, "call", "sms")

    with suppress(NeverHappened):
        until(lambda: accepted.keys() <= arrived().keys(), within=180)
    paged = arrived()
    assert not accepted.keys() - paged.keys(), "these reports were never named to the phone"
    after = [(min(paged[marker]) - at).total_seconds() for marker, at in accepted.items()]
    print_measurement(
        capsys,
        f"{REPORTS} reports while {len(deaths)} parts died: all named after "
        f"{max(quantile(after, 0.5), 0):.1f} s (median), {quantile(after, 0.99):.1f} s (p99), "
        f"{max(after):.1f} s (longest)",
    )
    if JUDGED:
        assert max(after) <= MAX_SECONDS
