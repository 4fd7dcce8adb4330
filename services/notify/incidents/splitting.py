"""Split a merged report off, so that both incidents retain the water that concerns them."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.notify.contract.types.incidents import IncidentState
from services.notify.incidents import water
from services.notify.incidents.colleagues import Officer
from services.notify.incidents.locked_incident import LockedIncident
from services.notify.incidents.model.incidents import Incident
from services.notify.incidents.rules.transitions import STEPS
from services.notify.incidents.store import incident_log
from services.notify.outages import store as outages


def split_off(part: LockedIncident, whole: LockedIncident) -> None:
    """Make the report an incident again, with the actor responsible.

    If the water was shut off or announced for both while they were merged, each gets a shut-off.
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
    for each, other in ((part, whole), (whole, part)):
        if water.is_off(work.session, each.row):
            continue
        if is_shared[each] and each.row.state != "resolved":
            water.record(work, each.row, is_on=False)
            each.row.state = "water_off"
            each.note("shut_off", other.row.reference)
        elif each.row.state == "water_off":
            each.row.state = _logged_state(work, each.row.reference)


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
        if each.since and each.phase == "off"
    )


def _logged_state(work: Work, reference: str) -> IncidentState:
    """Return the state to which the incident's own steps have led."""
    targets: dict[str, IncidentState] = {name: step.target for name, step in STEPS.items()}
    kinds = (each.kind for each in reversed(incident_log.entries(work.session, [reference])))
    return next((targets[kind] for kind in kinds if kind in targets), "acknowledged")
