"""A provider that rejects our account pauses its queue, without lost or failed messages."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable

import pytest
from prometheus_client import REGISTRY

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.db.work import Work
from services.notify.contract.operations.deliveries import ListDeliveries
from services.notify.contract.operations.watching import CheckWatch
from services.notify.delivery import account_alarms
from services.notify.delivery.enqueue import send
from services.notify.delivery.messages.rendering import Mail
from services.notify.delivery.rules.delivery import DEFAULT_LIFETIME, Channel, Urgency
from services.notify.delivery.rules.outcome import Accepted, AccountFault, Outcome
from services.notify.delivery.store.deliveries import NewDelivery
from tests.storage.notify.desk import NORAS_MOBILE, SYSTEM, UTILITY, Desk, code_issued, staff
from tests.support import seeded

PASSWORD = AccountFault("smtp 535 5.7.8", "SMTP_PASSWORD")
TOKEN = AccountFault("twilio 20003", "TWILIO_AUTH_TOKEN")
LINK = {"link": "https://vann.example"}


def queue(
    recipients: list[str], urgency: Urgency = "ordinary", channel: Channel = "email"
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
                expires_at=work.now + DEFAULT_LIFETIME,
            )
            for recipient in recipients
        ]
        send(work, new)
    return recipients


def addresses(count: int, name: str = "firma") -> list[str]:
    return [f"{name}{number}@muffe.example" for number in range(count)]


def wait(desk: Desk, seconds: float, step: float = 5) -> None:
    """Advance the clock in steps, running the delivery workers at each."""
    for _ in range(int(seconds / step)):
        desk.deliver()
        desk.later(seconds=step)
    desk.deliver()


def run(sweep: Callable[[Work], int]) -> None:
    with begin(SYSTEM) as work:
        sweep(work)


def alarm(account: str, setting: str) -> float | None:
    """Return the alarm gauge's value as Prometheus would scrape it."""
    run(account_alarms.report_account_faults)
    labels = {"account": account, "setting": setting}
    return REGISTRY.get_sample_value("provider_account_fault", labels)


def fix(desk: Desk) -> None:
    desk.post.planned.clear()
    desk.post.mails.clear()


def test_500_mails_wait_for_ten_minutes_and_then_each_leaves_once(desk: Desk) -> None:
    desk.post.planned = [PASSWORD] * 1000
    everybody = queue(addresses(250)) + queue(addresses(250, "liste"), "bulk")
    wait(desk, 600)
    assert 5 <= len(desk.post.mails) <= 10, "logins with the wrong password"
    assert {(each.state, each.attempts) for each in desk.deliveries()} == {("waiting", 0)}
    assert alarm("email", "SMTP_PASSWORD") == 1
    [shown] = desk.ask(ListDeliveries(), staff("administrator")).faults
    assert (shown.account, shown.setting, shown.waiting) == ("email", "SMTP_PASSWORD", 500)
    fix(desk)
    wait(desk, 125)
    assert Counter(to for to, _ in desk.post.mails) == Counter(everybody)
    assert {(each.state, each.attempts) for each in desk.deliveries()} == {("sent", 1)}
    assert desk.emitted("address_bounced") == []
    assert alarm("email", "SMTP_PASSWORD") is None
    assert desk.ask(ListDeliveries(), staff("administrator")).faults == []


def test_a_batch_stops_at_its_first_account_fault(desk: Desk) -> None:
    desk.post.planned = [Accepted("", "sent"), PASSWORD]
    queue(addresses(25), "bulk")
    desk.deliver()
    assert len(desk.post.mails) == 2
    states = Counter((each.state, each.attempts) for each in desk.deliveries())
    assert states == {("sent", 1): 1, ("waiting", 0): 24}


def test_a_batch_that_a_slow_server_cuts_short_loses_no_attempts(
    desk: Desk, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(clock, "monotonic", lambda: len(desk.post.mails) * 40.0)
    queue(addresses(25), "bulk")
    desk.deliver()
    assert {(each.state, each.attempts) for each in desk.deliveries()} == {("sent", 1)}


def test_mails_outlast_a_fault_over_easter_and_keep_their_order(desk: Desk) -> None:
    desk.post.planned = [PASSWORD] * 1000
    everybody = [queue([each])[0] for each in addresses(30)]
    wait(desk, 6 * 86400, step=6 * 3600)
    fix(desk)
    wait(desk, 125)
    probe, *others = [to for to, _ in desk.post.mails]
    assert others == [each for each in everybody if each != probe]
    assert {each.state for each in desk.deliveries()} == {"sent"}


def test_a_code_expires_in_a_paused_queue(desk: Desk) -> None:
    desk.telephone.planned = [TOKEN] * 100
    desk.hear(code_issued())
    wait(desk, 450)
    assert (desk.delivery().state, desk.delivery().sealed) == ("expired", None)


def test_a_new_code_does_not_wait_for_the_next_probe(desk: Desk) -> None:
    desk.telephone.planned = [TOKEN] * 100
    desk.hear(code_issued())
    wait(desk, 260)
    desk.telephone.planned.clear()
    desk.later(seconds=16)
    desk.hear(code_issued())
    desk.deliver()
    assert desk.deliveries()[-1].state == "sent"


def test_a_restart_probes_at_once(desk: Desk) -> None:
    desk.post.planned = [PASSWORD]
    queue(addresses(2))
    desk.deliver()
    run(account_alarms.probe_accounts)
    desk.deliver()
    assert {each.state for each in desk.deliveries()} == {"sent"}


def test_an_emergency_is_not_paused_and_uses_its_attempts(desk: Desk) -> None:
    desk.telephone.planned = [TOKEN] * 100
    queue([NORAS_MOBILE], "emergency", "sms")
    wait(desk, 30, step=2.5)
    assert (desk.delivery().state, len(desk.telephone.texts)) == ("failed", 12)
    assert alarm("sms", "TWILIO_AUTH_TOKEN") == 1
    desk.telephone.planned.clear()
    queue([NORAS_MOBILE], "emergency", "sms")
    desk.deliver()
    assert alarm("sms", "TWILIO_AUTH_TOKEN") is None


def test_one_message_that_always_looks_like_our_fault_does_not_block_the_rest(
    desk: Desk, monkeypatch: pytest.MonkeyPatch
) -> None:
    def server(to: str, _mail: Mail, **_envelope: str) -> Outcome:
        return PASSWORD if to.startswith("odd") else Accepted("", "sent")

    monkeypatch.setattr(desk.post, "send", server)
    queue(addresses(1, "odd"))
    for _ in range(14):
        queue(addresses(2))
        wait(desk, 30)
        desk.later(hours=4)
    odd, *others = desk.deliveries()
    assert {each.state for each in others} == {"sent"}
    assert odd.state == "failed"


def test_administrators_get_one_sms_a_day_while_mail_is_paused(desk: Desk) -> None:
    desk.know_nora(staff_of=[UTILITY], staff_roles=["administrator"])
    desk.post.planned = [PASSWORD] * 100
    queue(addresses(1))
    desk.deliver()
    for minutes, expected in ((0, 0), (11, 1), (60, 1), (24 * 60, 2)):
        desk.later(minutes=minutes)
        run(account_alarms.report_account_faults)
        desk.deliver()
        assert len(desk.telephone.texts) == expected
    assert all("SMTP_PASSWORD" in words for _, words in desk.telephone.texts)


def test_the_heartbeat_stops_only_when_no_channel_can_report_the_fault(desk: Desk) -> None:
    desk.telephone.planned = [TOKEN] * 100
    desk.post.planned = [PASSWORD] * 100
    for _ in range(9):
        desk.hear(code_issued())
    wait(desk, 90)
    assert desk.ask(CheckWatch()).late == []
    queue(addresses(1))
    wait(desk, 660, step=60)
    assert desk.ask(CheckWatch()).late == ["provider accounts"]
