"""Helpers for shut-off events, and for residents who subscribe near the shut-off."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Any

from services.cases.contract.events.orders import OrderProgressed, Outage
from services.chassis import clock
from services.chassis.clock import OSLO
from services.chassis.db.transaction import begin
from services.notify.contract.operations.public_notices import GetOrderNotice
from services.notify.contract.operations.subscriptions import (
    ConfirmSubscription,
    SubscribeToAddress,
)
from services.notify.contract.types.public_notices import PublicNoticeView
from services.notify.public_notices.sweeps import alert_subscribers
from tests.storage.notify.case_events import happened
from tests.storage.notify.driver import SYSTEM, UTILITY, Driver
from tests.storage.notify.notifications.test_work_news import order
from tests.storage.notify.public_notices.test_public_notices import SONJA

LAT, LON = 60.39, 5.32
OLA = "+4799900050"
LATEST_FACTS = {
    "requested": ["sent"],
    "confirmed": ["accepted", "undone", "planned"],
    "postponed": ["postponed", "undone"],
    "cancelled": ["cancelled", "undone"],
    "off": ["done", "off"],
    "restored": ["done", "on"],
}
"""An order's status, and the end of a history that leads to the phase."""


def at(day: int, hour: int) -> datetime:
    """Return an hour in Oslo on a day in March 2031, when the 3rd is a Monday."""
    return datetime(2031, 3, day, hour, tzinfo=OSLO)


def set_time(driver: Driver, instant: datetime) -> None:
    """Move the clock to the instant."""
    driver.later(seconds=(instant - clock.now() + timedelta(seconds=1)).total_seconds())


def changed(revision: int, phase: str = "confirmed", **own: Any) -> OrderProgressed:
    """Build an event about a shut-off on Thursday at 08:00 that has no turn-on order."""
    status, *kinds = LATEST_FACTS[phase]
    facts = {
        "order_id": "order-1",
        "status": status,
        "facts": [{"kind": kind, "at": clock.now()} for kind in kinds],
        "starts_at": at(6, 8),
        "ends_at": None,
        "end_confirmed": False,
        "lat": LAT,
        "lon": LON,
        "radius_metres": 100,
    }
    outage = Outage(**{**facts, **own})
    return happened(OrderProgressed, revision=revision, order=order(), outages=[outage])


def notices(driver: Driver) -> list[PublicNoticeView]:
    """Return the order's draft or latest notice, if it has one."""
    return driver.request(GetOrderNotice(order_id="order-1"), SONJA).items


def asking(**own: Any) -> SubscribeToAddress:
    """Build Ola's request for an address 90 m north of the shut-off."""
    facts = {"utility": UTILITY, "address": "Storgata 3", "lat": LAT + 0.0008, "lon": LON}
    return SubscribeToAddress(**{**facts, "mobile": None if "email" in own else OLA, **own})


def request_subscription(driver: Driver, **own: Any) -> ConfirmSubscription:
    """Request a subscription, and return the confirmation that its SMS or mail allows."""
    pending = driver.request(asking(**own))
    driver.deliver()
    if "email" in own:
        link = driver.post.mails.pop()[1].text.partition(f"/{pending.subscription_id}/")
        code = link[2].split()[0]
    else:
        code = driver.telephone.texts.pop()[1][:6]
    return ConfirmSubscription(subscription_id=pending.subscription_id, code=code)


def subscribe(driver: Driver, **own: Any) -> None:
    """Request and confirm a subscription."""
    driver.request(request_subscription(driver, **own))


def queue_alerts() -> None:
    """Run the periodic task until it has nothing more to do."""
    busy = 1
    while busy:
        with begin(SYSTEM) as work:
            busy = alert_subscribers(work)


def texts(driver: Driver) -> list[str]:
    """Send what is due, and return the new SMS."""
    queue_alerts()
    driver.deliver()
    sent = [text for _, text in driver.telephone.texts]
    driver.telephone.texts.clear()
    return sent
