"""Telephony limits: errors in status callbacks, Retry-After and the send rate of ordinary SMS."""

from __future__ import annotations

from datetime import timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from pydantic import SecretStr
from twilio.rest.api.v2010.account.message import MessageList

from services.chassis import clock
from services.notify.contract.operations.deliveries import RecordDeliveryStatus
from services.notify.delivery import lanes, locked_delivery
from services.notify.delivery.providers.telephone import Telephone
from services.notify.delivery.providers.twilio import Twilio
from services.notify.delivery.rules.delivery import Urgency
from services.notify.delivery.rules.outcome import Accepted, NotTaken
from services.notify.delivery.rules.text_pace import BURST
from services.notify.settings import TwilioSettings, text_pace
from tests.storage.notify.delivery.test_account_faults import queue, wait
from tests.storage.notify.driver import NORAS_MOBILE, Driver, code_issued
from tests.unit.telephone.test_errors import alarm

CREATED = SimpleNamespace(sid="SM1", status="queued")


def callback(driver: Driver, status: str, error: str = "", delivery_id: str = "") -> None:
    request = RecordDeliveryStatus(
        provider_id="SM1", delivery_id=delivery_id, status=status, error=error
    )
    driver.request(request)


def send_one(driver: Driver, to: str = NORAS_MOBILE) -> None:
    driver.telephone.planned = [Accepted("SM1")]
    queue([to], channel="sms")
    driver.deliver()


@pytest.mark.parametrize("error", ["30001", "30002", "21408", "1000", "1070"])
def test_an_sms_that_failed_on_our_side_is_sent_again_once(driver: Driver, error: str) -> None:
    send_one(driver)
    callback(driver, "failed", error)
    callback(driver, "sent")
    wait(driver, 30)
    callback(driver, "failed", error)
    wait(driver, 200, step=50)
    assert len(driver.telephone.texts) == 2
    assert [each.state for each in driver.deliveries()] == ["sent"]


def test_callback_may_arrive_before_the_response(driver: Driver) -> None:
    queue([NORAS_MOBILE], channel="sms")
    [task] = lanes.claim("ordinary")
    callback(driver, "rejected", "1000", task.delivery_id)
    lanes.finish(task, Accepted("SM1"))
    wait(driver, 30)
    assert len(driver.telephone.texts) == 1


@pytest.mark.parametrize(("to", "error"), [(NORAS_MOBILE, "30003"), ("+46701234567", "21408")])
def test_a_fault_of_the_recipient_is_final(driver: Driver, to: str, error: str) -> None:
    send_one(driver, to)
    callback(driver, "failed", error)
    assert [each.state for each in driver.deliveries()] == ["failed"]


def test_an_emergency_fails_at_once_and_raises_the_alarm(driver: Driver) -> None:
    driver.telephone.planned = [Accepted("SM1")]
    queue([NORAS_MOBILE], "emergency", "sms")
    driver.deliver()
    callback(driver, "rejected", "1120")
    assert [each.state for each in driver.deliveries()] == ["failed"]
    assert alarm("vonage", "sms", "VONAGE") == 1


@pytest.mark.parametrize(("urgency", "tries"), [("ordinary", 1), ("emergency", 2)])
def test_only_an_emergency_ignores_retry_after(
    driver: Driver, urgency: Urgency, tries: int
) -> None:
    driver.telephone.planned = [NotTaken("twilio 20429", retry_after=300)]
    queue([NORAS_MOBILE], urgency, "sms")
    driver.deliver()
    driver.later(seconds=290)
    driver.deliver()
    assert len(driver.telephone.texts) == tries
    driver.later(seconds=11)
    driver.deliver()
    assert len(driver.telephone.texts) == 2


def test_many_ordinary_sms_leave_slowly_and_an_emergency_at_once(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("TEXTS_A_MINUTE", "1")
    text_pace.cache_clear()
    phones = queue([f"+479990{number:04}" for number in range(100, 120)], channel="sms")
    driver.deliver()
    queue([NORAS_MOBILE], "emergency", "sms")
    driver.deliver()
    assert [to for to, _ in driver.telephone.texts] == [*phones[:BURST], NORAS_MOBILE]
    wait(driver, 8 * 60, step=30)
    assert [to for to, _ in driver.telephone.texts if to != NORAS_MOBILE] == phones[: BURST + 8]


def test_replicas_share_the_rate_of_ordinary_sms(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("TEXTS_A_MINUTE", "1")
    monkeypatch.setattr(locked_delivery, "text_pace", text_pace.__wrapped__)  # a new replica each
    phones = queue([f"+479990{number:04}" for number in range(100, 120)], channel="sms")
    wait(driver, 8 * 60, step=30)
    assert [to for to, _ in driver.telephone.texts] == phones[: BURST + 8]


def test_a_code_expires_in_the_providers_queue_too(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    sent: list[dict[str, Any]] = []
    monkeypatch.setattr(MessageList, "create", lambda _, **form: sent.append(form) or CREATED)
    settings = TwilioSettings(twilio_account_sid="AC1", twilio_auth_token=SecretStr("token"))
    twilio = Twilio(settings, "http://localhost:1", timeout=1)
    monkeypatch.setattr(lanes, "telephone", lambda: Telephone([twilio]))
    driver.know_nora()
    driver.consume(code_issued(expires_at=clock.now() + timedelta(minutes=10)))
    driver.deliver()
    [form] = sent
    assert 300 < form["validity_period"] <= 600


def test_a_backlog_of_missed_slots_is_not_sent_at_once(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("TEXTS_A_MINUTE", "10")
    text_pace.cache_clear()
    queue([f"+479990{number:04}" for number in range(100, 112)], channel="sms")
    driver.deliver()
    driver.later(seconds=105)  # the last slot was at 42 s
    driver.deliver()
    assert len(driver.telephone.texts) == 10


def test_a_retry_waits_for_a_new_slot(driver: Driver, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("TEXTS_A_MINUTE", "1")
    text_pace.cache_clear()
    driver.telephone.planned = [*(Accepted(f"SM{n}") for n in range(4)), NotTaken("not reached")]
    queue([f"+479990{number:04}" for number in range(100, 105)], channel="sms")
    for sent in (5, 6):
        wait(driver, 31, step=31)
        assert len(driver.telephone.texts) == sent
