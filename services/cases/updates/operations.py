"""List what a person holds, before they are removed."""

from __future__ import annotations

from services.cases.contract.operations.housekeeping import ListHoldings
from services.cases.store import absences
from services.cases.updates.store import holdings
from services.chassis.db.work import Work
from services.chassis.messages.holdings import Holding, Holdings


def list_holdings(request: ListHoldings, work: Work) -> Holdings:
    """List cases and orders by number alone, since a registrar may not read them."""
    session, person_id = work.session, request.person_id
    here = work.actor.utility, request.firm_for(work.actor)
    items = [
        Holding(kind="case", id=case_id, label=number or "")
        for case_id, utility, firm_id, number in holdings.list_cases(session, person_id)
        if (utility, firm_id) == here
    ]
    items += [
        Holding(kind="order", id=each.id, label=each.number)
        for each in holdings.list_orders(session, person_id)
        if (each.utility, each.firm_id) == here
    ]
    items += [
        Holding(kind="zone", id=each.code, label=each.name)
        for each in holdings.list_zones(session, person_id)
        if (each.utility, "") == here
    ]
    items += [
        Holding(
            kind="absence", id=each.person_id, label=absences.name(session, each.person_id).name
        )
        for each in holdings.list_absences(session, person_id)
        if (each.utility, "") == here and each.stand_in_id == person_id and each.ends_at > work.now
    ]
    return Holdings(items=sorted(items, key=lambda each: each.label))
