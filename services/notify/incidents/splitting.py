"""Split a merged report off, so that both incidents retain the water that concerns them."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.notify.contract.types.incidents import IncidentState
from services.notify.incidents import water
from services.notify.incidents.colleagues import Officer
from services.notify.incidents.following import publish_fact
from services.notify.incidents.locked_incident import LockedIncident
from services.notify.incidents.model.incidents import Incident
from services.notify.incidents.rules.transitions import STEPS
from services.notify.incidents.store import incident_log
from services.notify.outages import areas
from services.notify.outages import store as outages
from services.notify.outages.model import Outage


def split_off(part: LockedIncident, whole: LockedIncident) -> list[tuple[Outage, Incident]]:
    """Make the report an incident again, with the actor responsible.

    If the water was shut off or announced for both while they were merged, each gets a shut-off,
    unless its water is back. Returns the outages that changed hands, with their new incident.
    """
    work, row = part.work, part.row
    is_shared = {x: _is_shut_off_since_merge(work, x.row, row) for x in (part, whole)}
    row.part_of = None
    part.note("part", whole.row.reference)
    order_id = row.facts.get("order_id")
    if order_id and order_id == whole.row.facts.get("order_id"):
        whole.row.facts = {**whole.row.facts, "order_id": ""}
    if row.state != "resolved":
        part.take_over(Officer.requester_of(work))
    moved = [*_hand_over(work, whole.row, row), *_hand_over(work, row, whole.row)]
    for each, other in ((part, whole), (whole, part)):
        is_off = water.is_off(work.session, each.row)
        is_new = not is_off and is_shared[each] and each.row.state != "resolved"
        if is_new:
            water.record(work, each.row, is_on=False)
        if is_new or any(taker is each.row for _, taker in moved):
            each.row.state = "water_off"
            each.note("shut_off", other.row.reference)
        elif not is_off and each.row.state == "water_off":
            each.row.state = _logged_state(work, each.row.reference)
            if each.row.state == "water_off":
                each.row.state = "water_on"
                each.note("turn_on")
    return moved


def _hand_over(work: Work, giver: Incident, taker: Incident) -> list[tuple[Outage, Incident]]:
    """Move the outages that have ended at the giver's reports, but not around the taker's."""
    session, moved = work.session, []
    around, reports = water.surroundings(session, taker), water.with_parts(session, giver)
    if around is None or taker.state == "resolved":
        return []
    positions = [water.position_of(each) for each in reports]
    own = [water.position_of(each) for each in water.with_parts(session, taker)]
    for outage in water.off(session, giver):
        state = outages.state_of(session, outage.id)
        has_water = all(at and state.phase_at(*at) == "on" for at in positions)
        is_takers = areas.encloses(around, state.area) or any(
            at and state.phase_at(*at) == "off" for at in own
        )
        if has_water and is_takers:
            for each in reports:
                each.outage_ids = [x for x in each.outage_ids if x != outage.id]
            taker.outage_ids = [*taker.outage_ids, outage.id]
            publish_fact(work, outage)
            moved.append((outage, taker))
    return moved


def _is_shut_off_since_merge(work: Work, report: Incident, part: Incident) -> bool:
    merged_at = water.merged_at(work.session, part) or work.now
    states = (outages.state_of(work.session, x.id) for x in water.outages_of(work.session, part))
    at = water.position_of(report)
    return any(
        each.since.at >= merged_at
        or (
            (each.reviewed_at or each.since.at) > merged_at
            and (not at or each.phase_at(*at) == "off")
        )
        for each in states
        if each.since and each.phase == "off" and not (at and each.phase_at(*at) == "on")
    )


def _logged_state(work: Work, reference: str) -> IncidentState:
    """Return the state to which the incident's own steps have led."""
    targets: dict[str, IncidentState] = {name: step.target for name, step in STEPS.items()}
    kinds = (each.kind for each in reversed(incident_log.entries(work.session, [reference])))
    return next((targets[kind] for kind in kinds if kind in targets), "acknowledged")
