"""The demo scenario of a work order: placed, confirmed by zone staff and carried out."""

from __future__ import annotations

from datetime import time, timedelta

from deploy.local.demo.history.people import People
from deploy.local.demo.history.timeline import Script, Story, read_content
from services.cases.contract.operations.orders import (
    AcceptOrder,
    CompleteOrder,
    PlaceOrder,
    StartOrder,
)
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.orders import OrderDetails, WantedTime
from services.chassis import clock
from services.chassis.messages import Actor
from services.chassis.norway import add_working_days, at_local_time

DESCRIPTIONS = read_content("texts")["orders"]
LEAD_DAYS = 5
CONFIRMED_AFTER_DAYS = 2


def story(parent: Script, people: People, case: CaseView, firm: Actor) -> Story:
    """Place the work order and run its later steps, skipping those dated in the future."""
    script, today = Script(parent.timeline, f"{parent.name}:order"), clock.today()
    kinds = [kind for kind in case.order_kinds if kind in DESCRIPTIONS]
    kind = script.dice.choice([kind for kind in kinds if kind != "meter"] or kinds)
    day = add_working_days(today, LEAD_DAYS)
    details = OrderDetails(
        description=DESCRIPTIONS[kind], on_site=f"{firm.name}, 900 00 051", permit="yes", fee="yes"
    )
    request = PlaceOrder(
        case_id=case.case_id, kind=kind, wanted=WantedTime(day=day), details=details
    )
    order, zone = script.call(request, firm), people.staff("zone_operator")[0]
    yield at_local_time(add_working_days(today, CONFIRMED_AFTER_DAYS), time(13))
    window = script.call(AcceptOrder(order_id=order.order_id), zone).window
    if window is None:
        return
    arrival = at_local_time(window.day, window.from_) + timedelta(minutes=10)
    yield arrival
    script.call(StartOrder(order_id=order.order_id), zone)
    yield arrival + timedelta(minutes=script.dice.randint(30, 90))
    script.call(CompleteOrder(order_id=order.order_id), zone)
