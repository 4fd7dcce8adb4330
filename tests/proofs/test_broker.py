"""Calls and events recover within 15 seconds each time the broker is killed.

`ROUNDS` sets the number of kills: 1 by default and 10 in `make proofs`.
"""

from __future__ import annotations

import os
from collections.abc import Iterator

import pytest

from deploy.local.testbed import Testbed
from services.chassis import clock
from tests.support.waiting import until
from tests.wire.conftest import Probe, running_probe
from tests.wire.services.probe.contract.operations import WriteNote
from tests.wire.test_outages import answers, effects

pytestmark = [pytest.mark.proof, pytest.mark.timeout(1500)]
ROUNDS = int(os.environ.get("ROUNDS", "1"))
BACK_WITHIN_SECONDS = 15.0


@pytest.fixture(scope="module")
def rough() -> Iterator[Probe]:
    """Run the probe service on private servers that the test can kill."""
    with Testbed(only=("postgres", "rabbitmq")) as testbed, running_probe(testbed.here) as probe:
        yield probe


@pytest.mark.parametrize("number", range(ROUNDS))
def test_calls_and_events_recover_after_the_broker_is_killed(rough: Probe, number: int) -> None:
    before = [f"before {number}.{note}" for note in range(20)]
    for text in before:
        rough.call(WriteNote(text=text))
    rough.testbed.control.kill("rabbitmq")
    rough.testbed.control.wait_ready("rabbitmq")
    returned = clock.monotonic()
    until(lambda: answers(rough), within=BACK_WITHIN_SECONDS, what="calls")
    left = BACK_WITHIN_SECONDS - (clock.monotonic() - returned)
    rough.call(WriteNote(text=f"after {number}"))
    until(
        lambda: all(effects(rough, text) == 1 for text in (f"after {number}", *before)),
        within=max(left, 1.0),
        what="each effect, once",
    )
