"""A provider that rejects our account pauses its queue, without lost or failed messages."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from datetime import timedelta

import pytest
from prometheus_client import REGISTRY

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.db.work import Work
from services.notify.contract.operations.deliveries import ListDeliveries
from services.notify.contract.operations.watching import CheckWatch
from services.notify.delivery import account_alarms, lanes
from services.notify.delivery.enqueue import send
from services.notify.delivery.messages.rendering import Mail
from services.notify.delivery.model.deliveries import Delivery
from services.notify.delivery.rules.delivery import DEFAULT_LIFETIME, Channel, Urgency
from services.notify.delivery.rules.outcome import Accepted, AccountFault, Outcome
from services.notify.delivery.store import account_faults, deliveries
from services.notify.delivery.store.deliveries import NewDelivery
from tests.storage.notify.driver import (
    NORAS_MOBILE,
    OTHER_UTILITY,
    SYSTEM,
    UTILITY,
    Driver,
    code_issued,
    staff,
)
from tests.storage.notify.locks import locked
from tests.support import seeded

pytestmark = pytest.mark.slow

PASSWORD = AccountFault("smtp 535 5.7.8", "SMTP_PASSWORD")
TOKEN = AccountFault("twilio 20003", "TWILIO_AUTH_TOKEN")
LINK = {"link": "https://vann.example"}


def queue(
    recipients: list[str],
    urgency: Urgency = "ordinary",
    channel: Channel = "email",
    lifetime: timedelta | None = DEFAULT_LIFETIME,
) -> list[str]:
    """Queue one message for each recipient, in order."""
    message, values = (
        ("reply_unread", LINK) if channel == "email" else ("text_answer", {"said": "Hei"})
    )
    with begin(SYSTEM) as work:
        new = [
            NewDelivery(
                cause=seeded.identifier(),
                to=recipient,
                utility=UTILITY,
                channel=channel,
                message=message,
                urgency=urgency,
                recipient=recipient,
                language="nb",
                values=values,
                trace=work.trace,
                expires_at=work.now + lifetime if lifetime else None,
            )
            for recipient in recipients
        ]
        send(work, new)
    return recipients


def addresses(count: int, name: str = "firma") -> list[str]:
    return [f"{name}{number}@muffe.example" for number in range(count)]


def wait(driver: Driver, seconds: float, step: float = 5) -> None:
    """Advance the clock in steps, running the delivery workers at each."""
    for _ in range(int(seconds / step)):
        driver.deliver()
        driver.later(seconds=step)
    driver.deliver()


def run(sweep: Callable[[Work], int]) -> None:
    with begin(SYSTEM) as work:
        sweep(work)


def alarm(account: str, setting: str) -> float | None:
    """Return the alarm gauge's value as Prometheus would scrape it."""
    run(account_alarms.report_account_faults)
    labels = {"account": account, "setting": setting}
    return REGISTRY.get_sample_value("provider_account_fault", labels)


def fix(driver: Driver) -> None:
    driver.post.planned.clear()
    driver.post.mails.clear()


def test_500_mails_wait_for_ten_minutes_and_then_each_leaves_once(driver: Driver) -> None:
    driver.post.planned = [PASSWORD] * 1000
    everybody = queue(addresses(250)) + queue(addresses(250, "liste"), "bulk")
    wait(driver, 600)
    assert 5 <= len(driver.post.mails) <= 10, "logins with the wrong password"
    assert {(each.state, each.attempts) for each in driver.deliveries()} == {("waiting", 0)}
    assert alarm("email", "SMTP_PASSWORD") == 1
    [shown] = driver.request(ListDeliveries(), staff("administrator")).faults
    assert (shown.account, shown.setting, shown.waiting) == ("email", "SMTP_PASSWORD", 500)
    fix(driver)
    wait(driver, 125)
    assert Counter(to for to, _ in driver.post.mails) == Counter(everybody)
    assert {(each.state, each.attempts) for each in driver.deliveries()} == {("sent", 1)}
    assert driver.emitted("address_bounced") == []
    assert alarm("email", "SMTP_PASSWORD") is None
    assert driver.request(ListDeliveries(), staff("administrator")).faults == []


def test_a_batch_stops_at_its_first_account_fault(driver: Driver) -> None:
    driver.post.planned = [Accepted("", "sent"), PASSWORD]
    queue(addresses(25), "bulk")
    driver.deliver()
    assert len(driver.post.mails) == 2
    states = Counter((each.state, each.attempts) for each in driver.deliveries())
    assert states == {("sent", 1): 1, ("waiting", 0): 24}


def test_a_batch_that_a_slow_server_cuts_short_loses_no_attempts(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(clock, "monotonic", lambda: len(driver.post.mails) * 40.0)
    queue(addresses(25), "bulk")
    lanes.deliver_bulk()
    assert len(driver.post.mails) == 2
    driver.deliver()
    assert {(each.state, each.attempts) for each in driver.deliveries()} == {("sent", 1)}


def test_mails_outlast_a_fault_over_easter_and_keep_their_order(driver: Driver) -> None:
    driver.post.planned = [PASSWORD] * 1000
    everybody = [queue([each])[0] for each in addresses(30)]
    wait(driver, 6 * 86400, step=6 * 3600)
    fix(driver)
    wait(driver, 125)
    probe, *others = [to for to, _ in driver.post.mails]
    assert others == [each for each in everybody if each != probe]
    assert {each.state for each in driver.deliveries()} == {"sent"}


def test_a_code_expires_in_a_paused_queue(driver: Driver) -> None:
    driver.telephone.planned = [TOKEN] * 100
    driver.consume(code_issued())
    wait(driver, 450)
    assert (driver.delivery().state, driver.delivery().sealed) == ("expired", None)


def test_a_new_code_does_not_wait_for_the_next_probe(driver: Driver) -> None:
    driver.telephone.planned = [TOKEN] * 100
    driver.consume(code_issued())
    wait(driver, 260)
    driver.telephone.planned.clear()
    driver.later(seconds=16)
    driver.consume(code_issued())
    driver.deliver()
    assert driver.deliveries()[-1].state == "sent"


def test_a_restart_probes_at_once(driver: Driver) -> None:
    driver.post.planned = [PASSWORD]
    queue(addresses(2))
    driver.deliver()
    run(account_alarms.probe_accounts)
    driver.deliver()
    assert {each.state for each in driver.deliveries()} == {"sent"}


def test_an_emergency_is_not_paused_and_uses_its_attempts(driver: Driver) -> None:
    driver.telephone.planned = [TOKEN] * 100
    queue([NORAS_MOBILE], "emergency", "sms")
    wait(driver, 30, step=2.5)
    assert (driver.delivery().state, len(driver.telephone.texts)) == ("failed", 12)
    assert alarm("sms", "TWILIO_AUTH_TOKEN") == 1
    driver.telephone.planned.clear()
    queue([NORAS_MOBILE], "emergency", "sms")
    driver.deliver()
    assert alarm("sms", "TWILIO_AUTH_TOKEN") is None


def test_one_message_that_always_looks_like_our_fault_does_not_block_the_rest(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    def server(to: str, _mail: Mail, **_envelope: str) -> Outcome:
        return PASSWORD if to.startswith("odd") else Accepted("", "sent")

    monkeypatch.setattr(driver.post, "send", server)
    queue(addresses(1, "odd"))
    for _ in range(14):
        queue(addresses(2))
        wait(driver, 30)
        driver.later(hours=4)
    odd, *others = driver.deliveries()
    assert {each.state for each in others} == {"sent"}
    assert odd.state == "failed"


def test_administrators_get_one_sms_a_day_while_mail_is_paused(driver: Driver) -> None:
    driver.know_nora(staff_of=[UTILITY], staff_roles=["administrator"])
    driver.post.planned = [PASSWORD] * 100
    queue(addresses(1))
    driver.deliver()
    for minutes, expected in ((0, 0), (11, 1), (60, 1), (24 * 60, 2)):
        driver.later(minutes=minutes)
        run(account_alarms.report_account_faults)
        driver.deliver()
        assert len(driver.telephone.texts) == expected
    assert all("SMTP_PASSWORD" in words for _, words in driver.telephone.texts)


def test_the_heartbeat_stops_only_when_no_channel_can_report_the_fault(driver: Driver) -> None:
    driver.telephone.planned = [TOKEN] * 100
    driver.post.planned = [PASSWORD] * 100
    for _ in range(9):
        driver.consume(code_issued())
    wait(driver, 90)
    assert driver.request(CheckWatch()).late == []
    queue(addresses(1))
    wait(driver, 660, step=60)
    assert driver.request(CheckWatch()).late == ["provider accounts"]


def test_a_rejected_mail_leaves_the_next_probe_to_others_for_ten_seconds(driver: Driver) -> None:
    driver.post.planned = [PASSWORD]
    queue(addresses(1))
    for seconds, tries in ((0, 1), (20, 1), (6, 2)):
        driver.later(seconds=seconds)
        driver.deliver()
        assert len(driver.post.mails) == tries


def test_a_new_code_waits_15_seconds_after_a_rejection(driver: Driver) -> None:
    driver.telephone.planned = [TOKEN]
    driver.consume(code_issued())
    driver.deliver()
    driver.later(seconds=10)
    driver.consume(code_issued())
    assert deliveries.take_next("code", clock.now(), 1) == []
    driver.later(seconds=6)
    driver.deliver()
    assert driver.deliveries()[-1].state == "sent"


def test_only_one_worker_gets_each_accounts_probe(driver: Driver) -> None:
    with begin(SYSTEM) as work:
        account_faults.record(work.session, "email", PASSWORD, work.now)
        account_faults.record(work.session, "sms", TOKEN, work.now)
    driver.later(seconds=16)
    with begin(SYSTEM) as work:
        for fault in account_faults.list_all(work.session):
            assert account_faults.take_probe(work.session, fault, work.now, early=False)
            assert not account_faults.take_probe(work.session, fault, work.now, early=True)


def test_resuming_does_not_wait_for_a_mail_that_another_worker_has_locked(driver: Driver) -> None:
    driver.post.planned = [PASSWORD]
    first, _ = queue(addresses(2))
    driver.deliver()
    driver.later(seconds=16)
    with locked(Delivery, Delivery.recipient == first):
        driver.deliver()
    assert alarm("email", "SMTP_PASSWORD") is None


def test_a_short_lived_mail_expires_in_a_paused_queue(driver: Driver) -> None:
    driver.post.planned = [PASSWORD]
    queue(addresses(1), lifetime=timedelta(hours=1))
    wait(driver, 3601, step=3601)
    assert driver.delivery().state == "expired"


def test_each_utility_sees_only_its_own_waiting_mails(driver: Driver) -> None:
    driver.post.planned = [PASSWORD]
    queue(addresses(2))
    driver.deliver()
    for utility, waiting in ((UTILITY, 2), (OTHER_UTILITY, 0)):
        [fault] = driver.request(ListDeliveries(), staff("administrator", utility=utility)).faults
        assert fault.waiting == waiting


def test_a_message_without_an_expiry_is_sent_after_the_pause(driver: Driver) -> None:
    driver.post.planned = [PASSWORD]
    queue(addresses(1), lifetime=None)
    wait(driver, 30, step=30)
    assert driver.delivery().state == "sent"
