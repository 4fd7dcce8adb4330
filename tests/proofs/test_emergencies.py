"""Each accepted emergency report is heard by the phone on call, at once and whatever dies.

`RINGS` says how many calls are timed behind 2,000 ordinary texts, `REPORTS` how many reports are
sent while parts die at random; `make proofs` asks for 60 and 1,000. In the suite there are a few of
each, and the times are printed and not judged.
"""

from __future__ import annotations

import json
import os
import sys
import time
from collections.abc import Iterator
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
from tests.support.waiting import until

pytestmark = [pytest.mark.system, pytest.mark.timeout(2400)]
JUDGED = "REPORTS" in os.environ
REPORTS = int(os.environ.get("REPORTS", "20"))
RINGS = int(os.environ.get("RINGS", "2"))
RANDOM = Random(int(os.environ.get("SEED", "20261124")))
ON_CALL = {"fjordby": "+4799900001", "vestvik": "+4799900004"}
"""Whose phone rings at each utility."""
AHEAD = 2000
SECONDS_BETWEEN_REPORTS = 1.3 * RATE_WINDOW.total_seconds() / (MAX_SMS[0] * len(ON_CALL))
"""A little fewer than the phones take: beyond that reports are gathered, and not told by name."""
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
def bed() -> Iterator[Description]:
    """A system whose phones have not rung for other tests: each rings so often a minute."""
    with Testbed() as system:
        yield system.here


def report(system: Description, utility: str, marker: str, number: int) -> datetime:
    """When the report was accepted. Who sends it tries again until it is, as the page does."""
    key, address = (
        seeded.identifier(),
        f"127.{55 + number // 60000}.{number // 250 % 250}.{number % 250 + 1}",
    )
    transport = httpx.HTTPTransport(NO_CERTIFICATES, local_address=address)
    with httpx.Client(transport=transport, timeout=10) as stranger:

        def is_accepted() -> bool:
            try:
                answer = stranger.post(
                    f"http://127.0.0.1:{system.port}/api/v1/emergencies",
                    json={**emergency(marker), "utility": utility},
                    headers={"Host": f"localhost:{system.port}", "Idempotency-Key": key},
                )
            except httpx.TransportError:
                return False
            return answer.status_code == 201

        until(is_accepted, within=120, what=f"an answer to {marker}")
    return clock.now()


def heard(system: Description, *kinds: str) -> dict[str, list[datetime]]:
    """When the phones on call were told of each place, by the word it goes by."""
    told: dict[str, list[datetime]] = {}
    for phone in ON_CALL.values():
        for message in Phones(system.sandbox_url).messages(phone):
            for word in str(message["body"]).replace(".", " ").replace(",", " ").split():
                if word.startswith("sted-") and message["kind"] in kinds:
                    told.setdefault(word, []).append(datetime.fromisoformat(message["sent_at"]))
    return told


def say(capsys: pytest.CaptureFixture[str], measured: str) -> None:
    """Past pytest, for the report."""
    with capsys.disabled():
        sys.stdout.write(f"\nmeasured: {measured}\n")


def keep_texts_ahead(database: str) -> None:
    """So many ordinary texts are due before any call is."""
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
    """Somebody is told that the mobile number was changed."""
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


def test_the_phone_rings_at_once_with_2000_texts_queued_ahead(
    bed: Description, capsys: pytest.CaptureFixture[str]
) -> None:
    settings = json.loads(Path(bed.environment_file).read_text())["notify"]
    after: list[float] = []
    while len(after) < RINGS:
        keep_texts_ahead(settings["DATABASE_URL"])
        after += [ring(bed, utility, len(after) + n) for n, utility in enumerate(ON_CALL)]
        if len(after) < RINGS:  # each phone is called so often a minute, counted from its rings
            time.sleep(RATE_WINDOW.total_seconds() / MAX_CALLS)
    p50, p99 = quantile(after, 0.5), quantile(after, 0.99)
    say(capsys, f"{len(after)} calls behind {AHEAD} texts: p50 {p50:.2f} s, p99 {p99:.2f} s")
    if JUDGED:
        assert p50 <= 1
        assert p99 <= 5


def ring(system: Description, utility: str, number: int) -> float:
    """Seconds from a report until the phone rings. Whoever is on call presses 1."""
    marker, sent = f"sted-ring-{number}", clock.now()
    report(system, utility, marker, number)
    rung = until(lambda: heard(system, "call").get(marker), within=90, what=marker) or []
    messages = Phones(system.sandbox_url).messages(ON_CALL[utility])
    call = next(each for each in messages if each["kind"] == "call" and marker in each["body"])
    pressed = {"call": call["id"], "digit": "1"}
    httpx.post(f"{system.sandbox_url}/api/press", json=pressed, timeout=20).raise_for_status()
    return (min(rung) - sent).total_seconds()


def test_each_report_is_heard_while_parts_die_at_random(
    bed: Description, capsys: pytest.CaptureFixture[str]
) -> None:
    accepted = {}
    with dying(bed, PARTS, RANDOM) as deaths:
        for number in range(REPORTS):
            marker, utility = f"sted-{number}", list(ON_CALL)[number % len(ON_CALL)]
            accepted[marker] = report(bed, utility, marker, 1000 + number)
            time.sleep(SECONDS_BETWEEN_REPORTS)

    def unheard() -> set[str]:
        return accepted.keys() - heard(bed, "call", "sms").keys()

    until(lambda: not unheard(), within=180, what=f"words about all of {REPORTS} reports")
    told = heard(bed, "call", "sms")
    after = [(min(told[marker]) - at).total_seconds() for marker, at in accepted.items()]
    say(
        capsys,
        f"{REPORTS} reports while {len(deaths)} parts died: all heard, after "
        f"{max(quantile(after, 0.5), 0):.1f} s (median), {quantile(after, 0.99):.1f} s (p99), "
        f"{max(after):.1f} s (longest)",
    )
