"""Move a case and its pending orders when its property is corrected."""

from __future__ import annotations

from typing import Any

from services.cases.case.locked import LockedCase
from services.cases.orders.locked_order import LockedOrder
from services.cases.store import zones


def follow_property(case: LockedCase, form_before: dict[str, Any]) -> None:
    """Move the case to the corrected property's zone, unless a person or a rule chose its own."""
    places = case.type.properties(form_before), case.type.properties(case.row.form)
    if places[0] == places[1]:
        return
    old, new = (zones.route(case.work.session, case.row.utility, each) for each in places)
    if case.row.zone == old != new:
        case.route(new)
        LockedOrder.route_all(case)
