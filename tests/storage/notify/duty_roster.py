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
from tests.storage.notify.desk import UTILITY, Desk
from tests.storage.notify.incidents.test_incidents import SEED, escalate, report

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


def know(desk: Desk, person: str, revision: int = 1, **own: object) -> None:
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
    desk.know_nora(**{**facts, **own})


def in_hours(count: float) -> datetime:
    """Return the time `count` hours from now."""
    return clock.now() + count * HOUR


@pytest.fixture
def roster(desk: Desk) -> Desk:
    """Ada and Birk alternate daily, with hand-over in an hour; Cato is the backup."""
    for person in MOBILES:
        know(desk, person)
    desk.ask(SetOnCall(utility=UTILITY, on_call=OnCall(phones=[RESERVE, ADA])), SEED)
    next_hand_over = in_hours(1).astimezone(OSLO)
    rotate(desk, "first", "ada", "birk", begins=next_hand_over - DAY)
    rotate(desk, "second", "cato", begins=next_hand_over - 2 * DAY)
    told(desk)
    return desk


def told(desk: Desk) -> dict[str, str]:
    """Return the last SMS each phone received since the previous call."""
    desk.deliver()
    texts = dict(desk.telephone.texts)
    desk.telephone.texts.clear()
    desk.post.mails.clear()
    return texts


def rotate(desk: Desk, line: DutyLine, *people: str, begins: datetime, days: int = 1) -> None:
    """Set a rotation of these people on an on-call tier, starting at `begins`."""
    desk.ask(
        SetRotation(
            line=line,
            begins_on=begins.date(),
            hand_over=begins.time().replace(tzinfo=None),
            days=days,
            people=list(people),
        ),
        officer("ada"),
    )


def deliver(desk: Desk) -> None:
    """Send the due deliveries and record the provider's status callback for each."""
    desk.deliver()
    for sent in desk.deliveries():
        if sent.provider_id and sent.state == "sent":
            desk.ask(RecordDeliveryStatus(provider_id=sent.provider_id, status="delivered"))


def ring_all_night(desk: Desk) -> list[str]:
    """Report an unacknowledged incident; return the phones called in one escalation round."""
    before = len(desk.telephone.rings)
    desk.ask(report())
    deliver(desk)
    for _ in range(4):
        desk.later(minutes=6)
        escalate(desk)
        deliver(desk)
    return [phone for phone, _ in desk.telephone.rings[before:]]


def first_shifts(desk: Desk) -> Rosters:
    """Return the rosters for the coming week."""
    return desk.ask(ListRosters(weeks=1), officer("ada"))
