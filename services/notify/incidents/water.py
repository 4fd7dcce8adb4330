"""An incident's outages, with those of the reports that are merged into it."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy.orm import Session

from services.chassis.db.work import Work
from services.notify.incidents.model.incidents import Incident
from services.notify.incidents.store import incidents
from services.notify.outages import areas, store
from services.notify.outages.model import Outage
from services.notify.outages.recording import changing
from services.notify.outages.rules import Fact
from services.notify.public_notices import store as public_notices

MAX_CIRCLES = 10
MAX_NAME_LENGTH = 200


def with_parts(session: Session, incident: Incident) -> list[Incident]:
    whole = session.get_one(Incident, incident.part_of) if incident.part_of else incident
    return [whole, *incidents.parts_of(session, [whole.reference]).get(whole.reference, ())]


def outages_of(session: Session, incident: Incident) -> Sequence[Outage]:
    return store.by_ids(
        session, [x for row in with_parts(session, incident) for x in row.outage_ids]
    )


def is_off(session: Session, incident: Incident) -> bool:
    return any(each.phase == "off" for each in outages_of(session, incident))


def is_only_announced(session: Session, incident: Incident) -> bool:
    """Return whether the water is off according to public notices alone."""
    return {each.source for each in _shut_offs(session, incident)} == {"notice"}


def _shut_offs(session: Session, incident: Incident) -> list[Fact]:
    states = (store.state_of(session, each.id) for each in outages_of(session, incident))
    return [each.since for each in states if each.since and each.phase == "off"]


def is_reported_off(session: Session, incident: Incident) -> bool:
    """Return whether a reporter says that the water is off, and staff have recorded nothing."""
    reports = (each.report.get("water_off") for each in with_parts(session, incident))
    is_known = any(each.phase in ("off", "restored") for each in outages_of(session, incident))
    return not is_known and not {"yes", "partly"}.isdisjoint(reports)


def shut_off_at(session: Session, incident: Incident) -> datetime | None:
    """Return when the water was shut off; None unless it is off."""
    return min((each.at for each in _shut_offs(session, incident)), default=None)


def unannounced(work: Work, incident: Incident) -> list[Outage]:
    """Return the outages that are off, unless a notice in effect says so of one of them."""
    off = {x.id: x for x in outages_of(work.session, incident) if x.phase == "off"}
    holding = public_notices.holding(work.session, incident.utility, work.now) if off else ()
    is_announced = any(x.outage_id in off and x.kind != "closure_cancelled" for x in holding)
    return [] if is_announced else list(off.values())


def area_of(session: Session, outage: Outage, metres: int) -> list[areas.Ring]:
    """Return a circle around each report of the outage's incidents that has a position."""
    rows = (
        x for each in incidents.with_outage(session, outage.id) for x in with_parts(session, each)
    )
    points = dict.fromkeys(
        (x.report["place"].get("lat"), x.report["place"].get("lon")) for x in rows
    )
    return [ring for at in points for ring in areas.around(*at, metres)][:MAX_CIRCLES]


def name_of(session: Session, outage: Outage) -> str:
    """Return the affected streets of the outage's incident, or else its or the order's street."""
    for each in incidents.with_outage(session, outage.id):
        whole = with_parts(session, each)[0]
        streets = ", ".join(whole.facts.get("streets", "").splitlines())[:MAX_NAME_LENGTH]
        street = areas.street_of(whole.report["place"].get("address", "")) or whole.reference
        return streets or (outage.place if outage.order_id else street)
    return outage.place


def add_outage(work: Work, incident: Incident) -> Outage:
    outage = store.add(work.session, incident.utility, is_tracked=True)
    incident.outage_ids = [*incident.outage_ids, outage.id]
    return outage


def record(work: Work, incident: Incident, *, is_on: bool) -> None:
    """Record a person's step for all of an incident's outages. The caller holds `store.lock`."""
    own = [x for x in outages_of(work.session, incident) if x.phase != "cancelled"]
    if is_on:
        changed = [each for each in own if each.phase != "restored"]
    else:
        current = [each for each in own if each.phase != "restored"]
        changed = [x for x in current or own or [add_outage(work, incident)] if x.phase != "off"]
    for outage in changed:
        with changing(work, outage, "incident", incident.reference) as change:
            change.add_fact("on" if is_on else "off")
