"""An incident's outages, with those of the reports that are merged into it."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import datetime

from sqlalchemy.orm import Session

from services.chassis.db.work import Work
from services.notify.incidents.model.incidents import Incident
from services.notify.incidents.store import incident_log, incidents
from services.notify.outages import areas, store
from services.notify.outages.model import Outage
from services.notify.outages.recording import changing
from services.notify.outages.rules import Fact
from services.notify.public_notices import store as public_notices

RADIUS_METRES = 100
MAX_NAME_LENGTH = 200


def with_parts(session: Session, incident: Incident) -> list[Incident]:
    whole = session.get_one(Incident, incident.part_of) if incident.part_of else incident
    return [whole, *incidents.parts_of(session, [whole.reference]).get(whole.reference, ())]


def outages_of(session: Session, incident: Incident) -> Sequence[Outage]:
    return store.by_ids(
        session, [x for row in with_parts(session, incident) for x in row.outage_ids]
    )


def off(session: Session, incident: Incident) -> list[Outage]:
    return [each for each in outages_of(session, incident) if each.phase == "off"]


def is_off(session: Session, incident: Incident) -> bool:
    return bool(off(session, incident))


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


def merged_at(session: Session, incident: Incident) -> datetime | None:
    """Return when the incident last took part in a merge."""
    log = incident_log.entries(session, [incident.reference])
    return max((each.at for each in log if each.kind == "join"), default=None)


def unannounced(work: Work, incident: Incident) -> list[Outage]:
    """Return the outages that are off without a notice, or else one whose area needs extending."""
    session, own = work.session, off(work.session, incident)
    holding = public_notices.holding(session, incident.utility, work.now) if own else ()
    announced = {x.outage_id for x in holding if x.kind != "closure_cancelled"}
    if lacking := [each for each in own if each.id not in announced]:
        return lacking
    return own[:1] if has_new_reports(session, incident) and unwarned(session, incident) else []


def has_new_reports(session: Session, incident: Incident) -> bool:
    """Return whether reports were merged in or corrected since staff last published the area."""
    log = incident_log.entries(session, [x.reference for x in with_parts(session, incident)])
    changed = max((x.at for x in log if x.kind in ("join", "write_down")), default=None)
    states = (store.state_of(session, each.id) for each in off(session, incident) if changed)
    seen = [x.reviewed_at or x.since.at for x in states if x.since]
    return bool(seen) and all(changed and each < changed for each in seen)


def unwarned(session: Session, incident: Incident) -> list[Incident]:
    """Return the reports that have no position, or are outside the area that was announced.

    A firm's urgent order is left out, because its notice is drawn around the order.
    """
    states = (store.state_of(session, each.id) for each in outages_of(session, incident))
    area = areas.area_of([ring for each in states if each.is_in_force for ring in each.shapes])
    reports = (x for x in with_parts(session, incident) if not x.source.startswith("firm:"))
    return [x for x in reports if not ((at := position_of(x)) and areas.covers(area, *at))]


def position_of(report: Incident) -> tuple[float, float] | None:
    """Return the latitude and longitude that the reporter gave, or else those of the address."""
    for place in (report.report["place"], report.located or {}):
        if areas.around(place.get("lat"), place.get("lon"), RADIUS_METRES):
            return place["lat"], place["lon"]
    return None


def circles(reports: Iterable[Incident], metres: int = RADIUS_METRES) -> list[areas.Ring]:
    """Return a circle around each report that has a position."""
    points = dict.fromkeys(filter(None, map(position_of, reports)))
    return [ring for at in points for ring in areas.around(*at, metres)]


def surroundings(session: Session, incident: Incident) -> areas.Area | None:
    """Return the area around the incident's reports; None unless they all have a position."""
    reports = with_parts(session, incident)
    return areas.area_of(circles(reports)) if all(map(position_of, reports)) else None


def reports_of(session: Session, outage: Outage) -> list[Incident]:
    """Return the outage's reports, and those merged with them that no other outage has."""
    own = incidents.with_outage(session, outage.id)
    others = {x.id for each in own for x in off(session, each)} - {outage.id}
    area = areas.area_of([ring for x in others for ring in store.state_of(session, x).rings])

    def has_another(report: Incident) -> bool:
        at = position_of(report)
        return not others.isdisjoint(report.outage_ids) or bool(at and areas.covers(area, *at))

    merged = dict.fromkeys(x for each in own for x in with_parts(session, each))
    return [x for x in merged if x in own or not has_another(x)]


def area_of(session: Session, outage: Outage, metres: int = RADIUS_METRES) -> list[areas.Ring]:
    """Return the circles around the outage's reports."""
    return circles(reports_of(session, outage), metres)


def streets_of(session: Session, incident: Incident) -> list[str]:
    """Return the streets of the incident's reports."""
    return streets_in(with_parts(session, incident))


def streets_in(reports: Iterable[Incident]) -> list[str]:
    addresses = (x.report["place"].get("address", "") for x in reports)
    return [each for each in dict.fromkeys(map(areas.street_of, addresses)) if each]


def name_of(session: Session, outage: Outage) -> str:
    """Return the affected streets of the outage's incident, or else its reports' or the order's."""
    if not (reports := reports_of(session, outage)):
        return outage.place
    merged = with_parts(session, reports[0])
    # A merge pools the affected streets, so they name only an outage that has all the reports.
    noted = merged[0] if set(merged) <= set(reports) else None
    affected = noted.facts.get("streets", "").splitlines() if noted else []
    reported = [outage.place] if outage.order_id else streets_in(reports)
    return ", ".join(affected or reported or [merged[0].reference])[:MAX_NAME_LENGTH]


def add_outage(work: Work, incident: Incident) -> Outage:
    outage = store.add(work.session, incident.utility, is_tracked=True)
    incident.outage_ids = [*incident.outage_ids, outage.id]
    return outage


def record(work: Work, incident: Incident, *, is_on: bool, at: datetime | None = None) -> None:
    """Record a person's step for all of an incident's outages. The caller holds `store.lock`."""
    own = [x for x in outages_of(work.session, incident) if x.phase != "cancelled"]
    if is_on:
        changed = [each for each in own if each.phase != "restored"]
    else:
        current = [each for each in own if each.phase != "restored"]
        changed = [x for x in current or own or [add_outage(work, incident)] if x.phase != "off"]
    for outage in changed:
        with changing(work, outage, "incident", incident.reference) as change:
            change.add_fact("on" if is_on else "off", at=at)
