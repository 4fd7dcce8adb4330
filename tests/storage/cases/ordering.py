"""Helpers that place work orders on a Monday morning, for dates after the minimum lead time."""

from __future__ import annotations

from datetime import date, datetime, time

from services.cases.contract.operations.orders import PlaceOrder
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.orders import Affected, OrderDetails, WantedTime
from services.chassis.clock import OSLO
from tests.storage.cases.people import CASEWORKER

MONDAY = datetime(2026, 9, 7, 9, tzinfo=OSLO)
THURSDAY, FRIDAY = date(2026, 9, 10), date(2026, 9, 11)
ZONE = CASEWORKER.model_copy(
    update={"user_id": "sonja", "name": "Sonja Sone", "roles": frozenset({"zone_operator"})}
)
TOLD = OrderDetails(affected=Affected(who="Storgata 1 til 9"))


def ordering(
    case: CaseView, day: date = THURSDAY, at: int | None = 8, kind: str = "shut_off"
) -> PlaceOrder:
    """Build an order request from hour `at`, or for the first free window if `at` is None."""
    wanted = WantedTime(day=day, from_=time(at) if at else None)
    return PlaceOrder.model_validate(
        {"case_id": case.case_id, "kind": kind, "wanted": wanted, "details": TOLD}
    )
