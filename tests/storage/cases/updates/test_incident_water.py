"""Urgent orders follow the steps that the duty officer records on their incident."""

from __future__ import annotations

from services.cases.contract.operations.orders import PlaceOrder
from services.cases.contract.types.case import CaseView
from services.notify.contract.events.incidents import IncidentWaterChanged
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import FIRM


def test_each_change_of_the_water_is_published_for_its_order(
    driver: Driver, approved: CaseView
) -> None:
    urgent = PlaceOrder(
        case_id=approved.case_id,
        kind="shut_off",
        urgent=True,
        details={"description": "Det fosser"},
    )
    order_id = driver.request(urgent, FIRM).order_id
    for is_on in (False, True, False):
        driver.consume(
            IncidentWaterChanged(reference="H-1", order_id=order_id, is_on=is_on, by="Vera Vakt")
        )
        assert driver.look(approved).water_off is not is_on
    assert [each["order"]["kind"] for each in driver.published("order_progressed")] == [
        "shut_off",
        "turn_on",
    ]
    assert [each["order"]["kind"] for each in driver.published("order_reopened")] == ["turn_on"]
