"""The state of each shut-off, as order events report it."""

from __future__ import annotations

from datetime import time

from services.cases.contract.events.orders import Outage
from services.cases.contract.operations.orders import (
    AcceptOrder,
    CancelOrder,
    CompleteOrder,
    PostponeOrder,
)
from services.cases.contract.operations.zones import GetServiceArea
from services.cases.contract.types.case import CaseView
from services.chassis.messages import Actor
from services.chassis.norway import at_local_time
from tests.storage.cases.desk import Desk
from tests.storage.cases.ordering import FRIDAY, MONDAY, THURSDAY, ZONE, ordering
from tests.storage.cases.people import FIRM


def outages(desk: Desk) -> list[Outage]:
    """Return the outages in the latest order event."""
    return [Outage(**each) for each in desk.told("order_")[-1]["outages"]]


def test_outage_lasts_from_the_shut_off_to_the_turn_on(desk: Desk, approved: CaseView) -> None:
    off = desk.ask(ordering(approved).model_copy(update={"radius_metres": 200}), FIRM)
    on = desk.ask(ordering(approved, FRIDAY, kind="turn_on"), FIRM)
    (asked,) = outages(desk)
    assert (asked.order_id, asked.phase, asked.radius_metres) == (off.order_id, "requested", 200)
    assert asked.starts_at == at_local_time(THURSDAY, time(8))
    assert (asked.ends_at, asked.end_confirmed) == (at_local_time(FRIDAY, time(10)), False)
    seen = []
    for action in (AcceptOrder, CompleteOrder):
        for order in (off, on):
            desk.later(minutes=1)
            desk.ask(action(order_id=order.order_id), ZONE)
            seen += [(each.phase, each.end_confirmed) for each in outages(desk)]
    assert seen == [("confirmed", True), ("confirmed", True), ("off", True), ("restored", False)]
    revisions = [event["revision"] for event in desk.told("order_")]
    assert revisions == sorted(revisions)
    desk.at(MONDAY)
    desk.ask(ordering(approved, FRIDAY, kind="inspection"), FIRM)
    assert outages(desk) == []


def test_postponed_and_cancelled_shut_off(desk: Desk, approved: CaseView) -> None:
    off = desk.ask(ordering(approved), FIRM)
    desk.ask(PostponeOrder(order_id=off.order_id, reason="Sykdom"), ZONE)
    assert [each.phase for each in outages(desk)] == ["postponed"]
    desk.ask(CancelOrder(order_id=off.order_id, reason="Trengs ikke"), FIRM)
    assert [each.phase for each in outages(desk)] == ["cancelled"]


def test_resident_without_an_account_learns_the_service_area(
    desk: Desk, approved: CaseView
) -> None:
    del approved
    assert desk.ask(GetServiceArea(utility=FIRM.utility), Actor()).municipalities == ["4601"]
