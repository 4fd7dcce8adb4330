"""The work near a position."""

from __future__ import annotations

from collections.abc import Iterator
from operator import attrgetter
from typing import Any

from services.cases.contract.operations.sites import ListWorkNearby
from services.cases.contract.types.map import Corner
from services.cases.contract.types.sites import (
    SiteShutOff,
    SurveyedSite,
    TrenchState,
    WorkNearby,
    WorkSite,
)
from services.cases.domain.order_moves import ABANDONED
from services.cases.domain.transitions.base import APPROVED
from services.cases.model import Case, WorkOrder
from services.cases.sites import rules, store
from services.cases.store import case_types
from services.chassis.clock import OSLO
from services.chassis.db.work import Work, autocommit

"""The field of `blocks/responsible.yaml` with the number of the person in charge."""


@autocommit
def list_work_nearby(request: ListWorkNearby, work: Work) -> WorkNearby:
    at, distance = Corner(lat=request.lat, lon=request.lon), attrgetter("metres", "case.case_id")
    return WorkNearby(
        radius=rules.RADIUS,
        sites=sorted(_work_sites(work, at), key=distance),
        surveys=sorted(_surveys(work, at), key=distance),
    )


def _work_sites(work: Work, at: Corner) -> Iterator[WorkSite]:
    active = store.list_active(work, at)
    cases = list(dict.fromkeys([*active, *store.list_with_shut_off(work, at)]))
    orders = store.orders_by_case(work, cases)
    for case in cases:
        own = orders.get(case.id, [])
        today = [order for order in own if case in active and _is_today(work, order)]
        trench = _trench(work, case, today) if case in active else None
        shut_offs = _shut_offs(own, today)
        if (trench or shut_offs) and (site := _site(work, case, at)):
            in_charge = f"{case.fitter}, {case.by_role.get('responsible_mobile', '')}"
            others = [order for order in own if order.status not in ABANDONED]
            texts = [order.details.on_site for order in today]
            texts += [in_charge, *(order.details.on_site for order in others)]
            yield WorkSite(
                **site,
                trench=trench,
                shut_offs=shut_offs,
                contacts=rules.contacts_in(texts),
                contact_person_id=case.contact_id,
            )


def _is_today(work: Work, order: WorkOrder) -> bool:
    """An urgent order counts until it is scheduled, and a started one until it ends."""
    if order.status in (*ABANDONED, "postponed"):
        return False
    if order.status == "started" or (order.starts_at is None and order.status != "done"):
        return True
    when = order.starts_at or order.changed_at
    return when.astimezone(OSLO).date() == work.now.astimezone(OSLO).date()


def _trench(work: Work, case: Case, today: list[WorkOrder]) -> TrenchState | None:
    if case.completed_on is not None:
        return None
    day = work.now.astimezone(OSLO).date()
    is_ahead = case.status in APPROVED and case.meaning != "work_done"
    is_due = is_ahead and rules.is_planned_for(day, case.by_role)
    if not (case.started_at or today or is_due):
        return None
    if not rules.needs_trench(
        case_types.get(work.session, case.type, case.type_version), case.form
    ):
        return None
    return "started" if case.started_at else "planned"


def _shut_offs(orders: list[WorkOrder], today: list[WorkOrder]) -> list[SiteShutOff]:
    return [
        SiteShutOff(
            order_id=order.id,
            number=order.number,
            status=order.status,
            starts_at=order.starts_at,
            ends_at=order.ends_at,
            water_is_off=order.water is not None,
        )
        for order in orders
        if order.water or (order.kind == "shut_off" and order in today)
    ]


def _surveys(work: Work, at: Corner) -> Iterator[SurveyedSite]:
    for case, item in store.list_surveyed(work, at):
        if item.delivered_at and (site := _site(work, case, at)):
            approved = item.status == "approved"
            yield SurveyedSite(**site, delivered_at=item.delivered_at, approved=approved)


def _site(work: Work, case: Case, at: Corner) -> dict[str, Any] | None:
    """Return the fields of a `Site`, or None if only the case's bounding box is near."""
    case_type = case_types.get(work.session, case.type, case.type_version)
    point = rules.nearest(at, rules.paths_of(case_type, case.form))
    if point is None:
        return None
    firm = {"firm_id": case.firm.firm_id, "firm_name": case.firm.name}
    return {"case": case.ref, **firm, **point._asdict(), "metres": round(point.metres)}
