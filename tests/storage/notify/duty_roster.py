"""An on-call roster of three duty officers, for tests of the duty centre."""

from __future__ import annotations

from datetime import datetime, timedelta

import pytest

from services.chassis import clock
from services.chassis.clock import OSLO
from services.chassis.messages import Actor
from services.notify.contract.operations.deliveries import RecordDeliveryStatus
from services.notify.contract.operations.on_call import SetOnCall
from services.notify.contract.operations.roster import (
    ListRosters,
    SetRotation,
)
from services.notify.contract.types.on_call import DutyLine, OnCall
from services.notify.contract.types.roster import Rosters
from tests.storage.notify.driver import UTILITY, Driver
from tests.storage.notify.incidents.test_incidents import SEED, escalate, report
from tests.support.attentive import SURE

ADA, BIRK, CATO = "+4799900021", "+4799900022", "+4799900023"
MOBILES = {"ada": ADA, "birk": BIRK, "cato": CATO}
RESERVE = "+4799900029"
HOUR, DAY = timedelta(hours=1), timedelta(days=1)


def officer(person: str, utility: str = UTILITY) -> Actor:
    """Return the actor for a duty officer."""
    roles = frozenset({"duty_officer"})
    return Actor(
        audience="operator", user_id=person, name=person.title(), utility=utility, roles=roles
    )


def know(driver: Driver, person: str, revision: int = 1, **own: object) -> None:
    """Deliver identity's event for a duty officer."""
    facts = {
        "person_id": person,
        "revision": revision,
        "name": person.title(),
        "email": f"{person}@vann.example",
        "mobile": MOBILES[person],
        "firm_ids": [],
        "staff_of": [UTILITY],
        "staff_roles": ["duty_officer"],
    }
    driver.know_nora(**{**facts, **own})


def in_hours(count: float) -> datetime:
    """Return the time `count` hours from now."""
    return clock.now() + count * HOUR


@pytest.fixture
def roster(driver: Driver) -> Driver:
    """Ada and Birk alternate daily, with hand-over in an hour; Cato is the backup."""
    for person in MOBILES:
        know(driver, person)
    driver.request(SetOnCall(utility=UTILITY, on_call=OnCall(phones=[RESERVE, ADA])), SEED)
    next_hand_over = in_hours(1).astimezone(OSLO)
    rotate(driver, "first", "ada", "birk", begins=next_hand_over - DAY)
    rotate(driver, "second", "cato", begins=next_hand_over - 2 * DAY)
    last_texts(driver)
    return driver


def last_texts(driver: Driver) -> dict[str, str]:
    """Return the last SMS each phone received since the previous call."""
    driver.deliver()
    texts = dict(driver.telephone.texts)
    driver.telephone.texts.clear()
    driver.post.mails.clear()
    return texts


def rotate(driver: Driver, line: DutyLine, *people: str, begins: datetime, days: int = 1) -> None:
    """Set a rotation of these people on an on-call tier, starting at `begins`."""
    driver.request(
        SetRotation(
            line=line,
            begins_on=begins.date(),
            hand_over=begins.time().replace(tzinfo=None),
            days=days,
            people=list(people),
            confirmed=SURE,
        ),
        officer("ada"),
    )


def deliver(driver: Driver) -> None:
    """Send the due deliveries and record the provider's status callback for each."""
    driver.deliver()
    for sent in driver.deliveries():
        if sent.provider_id and sent.state == "sent":
            driver.request(RecordDeliveryStatus(provider_id=sent.provider_id, status="delivered"))


def call_all_night(driver: Driver) -> list[str]:
    """Report an unacknowledged incident; return the phones called in one escalation round."""
    before = len(driver.telephone.rings)
    driver.request(report())
    deliver(driver)
    for _ in range(4):
        driver.later(minutes=6)
        escalate(driver)
        deliver(driver)
    return [phone for phone, _ in driver.telephone.rings[before:]]


def first_shifts(driver: Driver) -> Rosters:
    """Return the rosters for the coming week."""
    return driver.request(ListRosters(weeks=1), officer("ada"))
