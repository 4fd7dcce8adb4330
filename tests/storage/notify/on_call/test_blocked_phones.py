"""A phone that has blocked our SMS with `STOP` raises an alarm while it is on call."""

from __future__ import annotations

import pytest
from prometheus_client import REGISTRY

from services.chassis.db.transaction import begin
from services.notify.contract.operations import on_call
from services.notify.contract.operations.deliveries import RecordDeliveryStatus
from services.notify.delivery.rules.outcome import Refused
from services.notify.on_call import sweeps
from tests.storage.notify.driver import OTHER_UTILITY, SYSTEM, UTILITY, Driver, code_issued
from tests.storage.notify.duty_roster import BIRK, RESERVE, know, officer, roster

pytestmark = pytest.mark.slow

__all__ = ["roster"]
RESIDENT = "+4799900077"


def reply(driver: Driver, phone: str, *, blocked: bool = True) -> None:
    driver.request(on_call.RecordSmsBlock(phone=phone, blocked=blocked))


def sweep(driver: Driver) -> None:
    with begin(SYSTEM) as work:
        sweeps.report_blocked_phones(work)


def shown(driver: Driver, utility: str = UTILITY) -> list[str]:
    found = driver.request(on_call.GetOnCall(), officer("ada", utility))
    return [each.phone for each in found.blocked]


def alarms(driver: Driver) -> set[str]:
    return {each.recipient for each in driver.deliveries() if each.message == "sms_blocked"}


@pytest.mark.parametrize(
    ("steps", "is_blocked"),
    [
        ("stop", True),
        ("refused", True),
        ("sent 21610", True),
        ("sent 30003", False),
        ("stop start", False),
        ("stop start stop", True),
        ("refused sent", True),
        ("refused sent delivered", False),
        ("sent stop delivered", True),
        ("sent start 21610", False),
    ],
)
def test_the_latest_evidence_decides(roster: Driver, steps: str, is_blocked: bool) -> None:
    def send(*planned: Refused) -> None:
        roster.telephone.planned = list(planned)
        roster.consume(code_issued().model_copy(update={"mobile": BIRK}))
        roster.deliver()

    def callback(status: str, error: str = "") -> None:
        sid = [x for x in roster.deliveries() if x.message == "login_code"][-1].provider_id
        roster.request(RecordDeliveryStatus(provider_id=sid, status=status, error=error))

    actions = {
        "stop": lambda: reply(roster, BIRK),
        "start": lambda: reply(roster, BIRK, blocked=False),
        "refused": lambda: send(Refused("twilio 21610")),
        "sent": send,
        "delivered": lambda: callback("delivered"),
        "21610": lambda: callback("failed", "21610"),
        "30003": lambda: callback("undelivered", "30003"),
    }
    for step in steps.split():
        roster.later(seconds=1)
        actions[step]()
    sweep(roster)
    assert shown(roster) == [BIRK] * is_blocked
    gauge = REGISTRY.get_sample_value("on_call_phones_blocked", {"utility": UTILITY})
    assert bool(gauge) == is_blocked


@pytest.mark.parametrize(("phone", "is_alarm"), [(BIRK, True), (RESERVE, True), (RESIDENT, False)])
def test_stop_from_an_on_call_phone_raises_the_alarm_at_once(
    roster: Driver, phone: str, is_alarm: bool
) -> None:
    roster.know_neighbour()
    reply(roster, phone)
    assert ("ada@vann.example" in alarms(roster)) == is_alarm
    assert shown(roster, OTHER_UTILITY) == []
    assert RESIDENT not in roster.everything_stored()


def test_the_alarm_gives_the_remedy_once_a_day(roster: Driver) -> None:
    reply(roster, BIRK)
    for hours in (1, 24):
        roster.later(hours=hours)
        sweep(roster)
    roster.deliver()
    mails = [str(mail) for to, mail in roster.post.mails if to == "ada@vann.example"]
    assert len(mails) == 2
    assert all("Birk" in mail and "START" in mail for mail in mails)


def test_the_number_is_deleted_once_it_belongs_to_nobody(roster: Driver) -> None:
    reply(roster, BIRK)
    know(roster, "birk", 2, mobile=None)
    sweep(roster)
    know(roster, "birk", 3)
    assert shown(roster) == []
