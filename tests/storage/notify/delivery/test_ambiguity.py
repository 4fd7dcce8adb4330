"""Deliveries with an unknown outcome.

The real telephone client talks to a provider that accepts a message and then either drops it or
closes the connection before responding.
"""

from __future__ import annotations

from collections.abc import Callable

import pytest

from services.notify.delivery import lanes
from tests.storage.notify.delivery.test_ordinary import notify_nora
from tests.storage.notify.delivery.test_providers import telephone
from tests.storage.notify.driver import NORAS_MOBILE, Driver, code_issued
from tests.storage.notify.incidents.test_incidents import FIRST, report, watch
from tests.storage.notify.outside import Outside

__all__ = ["watch"]
DROPPED, ANSWER_LOST = "accept-then-drop", "answer-lost"
Texts = Callable[[], int]


@pytest.fixture
def provider(healed: Outside, monkeypatch: pytest.MonkeyPatch) -> Outside:
    """The sandbox provider behind the real client. Its callbacks are not delivered."""
    real = telephone(healed.url)
    monkeypatch.setattr(lanes, "telephone", lambda: real)
    return healed


def new_texts(provider: Outside, phone: str) -> Texts:
    """Return a function that counts the SMS the phone receives from now on."""
    before = len(provider.received(phone, "sms"))
    return lambda: len(provider.received(phone, "sms")) - before


def wait(driver: Driver, *, minutes: int) -> None:
    """Advance the clock minute by minute, running all delivery workers."""
    for _ in range(minutes):
        driver.later(minutes=1)
        driver.deliver()


@pytest.mark.parametrize(("mode", "arrived", "after"), [(DROPPED, 0, 1), (ANSWER_LOST, 1, 2)])
def test_an_emergency_is_sent_again_after_15_seconds(
    watch: Driver, provider: Outside, mode: str, arrived: int, after: int
) -> None:
    provider.fail("sms", mode, count=1)
    texts = new_texts(provider, FIRST)
    watch.request(report())
    watch.deliver()
    assert texts() == arrived
    watch.later(seconds=14)
    watch.deliver()
    assert texts() == arrived
    watch.later(seconds=2)
    watch.deliver()
    assert texts() == after


@pytest.mark.parametrize(("mode", "arrived"), [(DROPPED, 0), (ANSWER_LOST, 1)])
def test_ordinary_sms_is_looked_up_and_not_resent(
    driver: Driver, provider: Outside, mode: str, arrived: int
) -> None:
    provider.fail("sms", mode, count=1)
    texts = new_texts(provider, NORAS_MOBILE)
    notify_nora(driver)
    driver.deliver()
    wait(driver, minutes=12)
    assert texts() == arrived
    assert driver.delivery().state in {"sent", "delivered"}


@pytest.mark.parametrize(("mode", "arrived"), [(DROPPED, 0), (ANSWER_LOST, 1)])
def test_code_is_never_resent_automatically(
    driver: Driver, provider: Outside, mode: str, arrived: int
) -> None:
    provider.fail("sms", mode, count=1)
    texts = new_texts(provider, NORAS_MOBILE)
    driver.consume(code_issued())
    driver.deliver()
    wait(driver, minutes=6)
    assert texts() == arrived
    assert len(driver.attempts()) == 1
