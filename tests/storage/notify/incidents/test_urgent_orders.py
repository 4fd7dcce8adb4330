"""A firm's urgent order is paged once, by notify or by the lifeline, and becomes one incident."""

from __future__ import annotations

from pathlib import Path
from unittest.mock import Mock

import pytest

from services.cases.contract.events.orders import OrderPlaced
from services.chassis import clock
from services.chassis.messages import Envelope
from services.chassis.norway import show_phone
from services.notify.contract.events.incidents import PageAccepted
from services.notify.contract.operations.incidents import GetIncident
from services.notify.contract.operations.reporting import ReportEmergency, SendStatusLink
from services.notify.delivery.messages.catalogue import word
from services.notify.incidents.reporters import RECEIVED
from services.notify.incidents.texts import page_values
from services.notify.lifeline.listener import Listener
from services.notify.lifeline.policy import is_due
from services.notify.lifeline.spool import Spool
from tests.storage.notify.case_events import CASE, happened
from tests.storage.notify.driver import NORAS_MOBILE, UTILITY, Driver
from tests.storage.notify.duty_roster import deliver
from tests.storage.notify.incidents.test_incidents import DUTY, FIRST, SECOND, escalate, row, watch
from tests.storage.notify.notifications.test_work_news import order

pytestmark = pytest.mark.slow

__all__ = ["watch"]


def placed(*, urgent: bool = True, number: str = "B-2026-1", **own: object) -> OrderPlaced:
    facts = order(urgent=urgent, number=number, order_id=number, starts_at=None, ends_at=None)
    fields = {"description": "Kjelleren fylles", "has_duty_centre": True, **own}
    return happened(OrderPlaced, order=facts, **fields)


def receive(spool: Spool, envelope: Envelope) -> None:
    Listener("", spool, Mock()).take(envelope)


@pytest.mark.parametrize(
    ("own", "utility", "count"),
    [
        ({}, UTILITY, 1),
        ({"urgent": False}, UTILITY, 0),
        ({"has_duty_centre": False}, UTILITY, 0),
        ({}, f"{UTILITY}-0123456789ab", 0),
    ],
    ids=["urgent", "planned", "no duty centre", "practice"],
)
def test_which_orders_the_lifeline_pages_for(
    driver: Driver, tmp_path: Path, own: dict, utility: str, count: int
) -> None:
    spool, envelope = Spool(tmp_path), driver.envelope(placed(**own), utility=utility)
    receive(spool, envelope)
    receive(spool, envelope)
    assert len(spool.unsettled()) == count


def test_an_event_of_an_earlier_release_is_paged_by_notify_alone(
    watch: Driver, tmp_path: Path
) -> None:
    watch.know_nora()
    envelope = watch.envelope(placed())
    envelope.data.pop("has_duty_centre", None)
    receive(Spool(tmp_path), envelope)
    watch.react(placed(), envelope)
    watch.deliver()
    assert (Spool(tmp_path).unsettled(), len(watch.telephone.rings)) == ([], 1)


@pytest.mark.parametrize("phone", [NORAS_MOBILE, None], ids=["with a number", "from release 0.6"])
def test_the_lifelines_page_has_the_number_to_call_back(
    driver: Driver, tmp_path: Path, phone: str | None
) -> None:
    spool, envelope = Spool(tmp_path), driver.envelope(placed())
    envelope.data.pop("phone", None)
    envelope.data.update({"phone": phone} if phone else {})
    receive(spool, envelope)
    [report] = spool.unsettled()
    assert page_values(report, "")["phone"] == (
        show_phone(phone) if phone else word("place.unknown", "nb")
    )


def test_a_firm_gets_no_status_link_for_its_order(watch: Driver) -> None:
    watch.know_nora()
    watch.consume(placed())
    link = SendStatusLink(reference=row(watch).reference, secret="a" * 22)
    watch.request(link)
    assert RECEIVED not in [each.message for each in watch.deliveries()]


def test_a_firms_fourth_order_waits_for_notifys_batch(driver: Driver, tmp_path: Path) -> None:
    spool = Spool(tmp_path)
    for number in range(4):
        receive(spool, driver.envelope(placed(number=f"B-{number}")))
    driver.later(seconds=60)
    due = [is_due(x.reported_at, x.source_count, None, clock.now()) for x in spool.unsettled()]
    assert sorted(due) == [False, True, True, True]


def test_notifys_page_cancels_the_lifelines(watch: Driver, tmp_path: Path) -> None:
    watch.know_nora()
    spool = Spool(tmp_path)
    receive(spool, watch.consume(placed()))
    assert len(spool.unsettled()) == 1
    watch.deliver()
    (accepted,) = watch.emitted("page_accepted")
    receive(spool, watch.envelope(PageAccepted(**accepted)))
    assert spool.unsettled() == []


@pytest.mark.parametrize(
    ("steps", "called"),
    [
        ("event spool copy", [FIRST]),
        ("spool copy event", [FIRST]),
        ("spool outage rung event", []),
        ("spool outage event rung", []),
        ("outage spool event copy", [FIRST]),
        ("outage event", [FIRST]),
        ("event days spool copy", [FIRST, SECOND]),
    ],
)
def test_the_event_and_the_spooled_copy_make_one_incident_and_one_first_page(
    watch: Driver, tmp_path: Path, steps: str, called: list[str]
) -> None:
    """The gateway forwards the spooled order as `copy`, or as `rung` if the lifeline has called."""
    watch.know_nora()
    spool, envelope = Spool(tmp_path), watch.envelope(placed())

    def forward(**marks: object) -> None:
        watch.request(ReportEmergency(report=spool.unsettled()[0], **marks))

    actions = {
        "event": lambda: watch.react(placed(), envelope),
        "spool": lambda: receive(spool, envelope),
        "copy": forward,
        "rung": lambda: forward(paged_by_lifeline=clock.now()),
        "outage": lambda: watch.later(minutes=2),
        "days": lambda: watch.later(days=2),
    }
    for step in steps.split():
        actions[step]()
        deliver(watch)
    watch.later(seconds=30)
    escalate(watch)

    assert [phone for phone, _ in watch.telephone.rings] == called
    assert row(watch).reporter_phone == NORAS_MOBILE
    page = watch.request(GetIncident(reference=row(watch).reference), DUTY)
    assert page.facts.case_id == CASE
