"""Abusive clients cannot take more than their share of capacity.

`ATTACK_SECONDS` sets the duration: ten minutes in `make proofs`. The ordinary suite runs for a few
seconds and prints the times without asserting on them.
"""

from __future__ import annotations

import asyncio
import os
import sys
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ProcessPoolExecutor
from multiprocessing import get_context
from urllib.parse import urlsplit

import pytest

from deploy.local.description import Description
from deploy.local.testbed import Testbed
from gateway.settings import GatewaySettings
from services.identity.settings import IdentitySettings
from tests.bench.people import logged_in
from tests.bench.processor_time import by_process
from tests.bench.report import quantile
from tests.journeys.conftest import OTHER_FIRM
from tests.journeys.phones import Phones
from tests.proofs.attack.attackers import Attack, attack_for
from tests.proofs.attack.bystanders import LONGEST_WAIT, ON_CALL, Bystanders

pytestmark = [pytest.mark.proof, pytest.mark.timeout(1500)]
SECONDS = float(os.environ.get("ATTACK_SECONDS", "15"))
JUDGED = "ATTACK_SECONDS" in os.environ
MAX_CALLS_A_MINUTE = 6
RECEIVED_WITHIN_SECONDS = 5.0
SLOWER = 2.0


@pytest.fixture(scope="module")
def attacked() -> Iterator[Description]:
    """Start a full testbed with production rate limits and a trusted proxy."""
    with Testbed() as system:
        testbed = system.here
        defaults = {
            "gateway": GatewaySettings(environment="sandbox", trusted_proxies="127.0.0.1"),
            "identity": IdentitySettings(environment="sandbox"),
        }
        for name, settings in defaults.items():
            limits = {
                field.upper(): str(value)
                for field, value in settings.model_dump().items()
                if field.endswith(("_a_minute", "_at_once", "_burst", "_proxies"))
                or field.startswith(("sends_", "invitations_"))
            }
            testbed.control.stop(name)
            testbed.control.start(name, limits)
            testbed.control.wait_ready(name)
        yield testbed


def test_mixed_attack_neither_blocks_users_nor_hides_an_emergency(
    attacked: Description, capsys: pytest.CaptureFixture[str]
) -> None:
    people = logged_in(attacked, "contractor"), logged_in(attacked, "operator")
    quiet, beside = (Bystanders(attacked, *people) for _ in range(2))
    hostile = logged_in(attacked, "contractor", OTHER_FIRM)
    attack = Attack(attacked.port, urlsplit(attacked.base_url).netloc, hostile)

    async def work(who: Bystanders, seconds: float, *, emergencies: bool) -> None:
        stop = asyncio.Event()
        asyncio.get_running_loop().call_later(seconds, stop.set)
        await who.run(stop, emergencies=emergencies)

    asyncio.run(work(quiet, SECONDS / 4, emergencies=False))
    used = Counter(by_process(attacked))
    with ProcessPoolExecutor(1, get_context("spawn")) as elsewhere:
        attacking = elsewhere.submit(attack_for, SECONDS, attack)
        asyncio.run(work(beside, SECONDS, emergencies=True))
        answers = attacking.result()
    used = Counter(by_process(attacked)) - used
    calls = calls_by_minute(attacked)
    waits = {
        what: (quantile(quiet.milliseconds[what], 0.95), quantile(took, 0.95))
        for what, took in beside.milliseconds.items()
    }
    shares = ", ".join(f"{name} {ms / SECONDS / 1000:.2f}" for name, ms in used.most_common(8))
    with capsys.disabled():
        shown = ", ".join(f"{what} {a:.0f} -> {b:.0f} ms" for what, (a, b) in waits.items())
        sys.stdout.write(
            f"\nmeasured: {answers.total()} requests of attackers in {SECONDS:.0f} s "
            f"({dict(sorted(answers.items()))}); p95 {shown}; "
            f"{len(beside.heard_after)} real emergencies heard after "
            f"{max(beside.heard_after):.1f} s at most; "
            f"{max(calls.values())} calls in the busiest minute; share of a core: "
            f"{shares}\n"
        )
    assert not beside.refused
    assert max(beside.heard_after) < LONGEST_WAIT
    assert max(calls.values()) <= MAX_CALLS_A_MINUTE
    if JUDGED:
        assert max(beside.heard_after) <= RECEIVED_WITHIN_SECONDS
        assert max(after / before for before, after in waits.values()) <= SLOWER


def calls_by_minute(testbed: Description) -> Counter[str]:
    """Count the calls to the on-call phone in each clock minute."""
    messages = Phones(testbed.sandbox_url).messages(ON_CALL)
    return Counter(str(each["sent_at"])[:16] for each in messages if each["kind"] == "call")
