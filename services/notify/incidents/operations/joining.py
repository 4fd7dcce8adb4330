"""Merge reports of the same incident."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.notify.contract.errors import NotToBeJoined
from services.notify.contract.operations.joining import JoinIncidents
from services.notify.contract.types.incidents import IncidentFacts, IncidentRow
from services.notify.incidents import water
from services.notify.incidents.colleagues import Officer, notify_taken_over
from services.notify.incidents.following import publish_fact
from services.notify.incidents.locked_incident import LockedIncident, find_incident
from services.notify.incidents.rules.transitions import BACK, furthest
from services.notify.incidents.store import incidents


def join_incidents(request: JoinIncidents, work: Work) -> IncidentRow:
    """Merge an incident into another, which gets the higher severity and the more advanced state.

    The responsible officer is the target's, else the merged incident's, else the actor. An officer
    who loses an incident is notified.

    Raises IncidentNotFound (also for another utility's), and NotToBeJoined if either is closed or
    they are the same.
    """
    references = request.into, request.reference, *request.also
    whole, *others = (find_incident(work, each).part_of or each for each in references)
    # Lock in sorted order, so that a concurrent merge in the other direction cannot deadlock.
    locked = {x: LockedIncident.load(work, x, whole=False) for x in sorted({whole, *others})}
    into = locked.pop(whole)
    rows = [each.row for each in (into, *locked.values())]
    if not locked or any(each.part_of or each.state == "resolved" for each in rows):
        raise NotToBeJoined
    for joined in locked.values():
        _join(work, into, joined)
    return into.view()


def _join(work: Work, into: LockedIncident, joined: LockedIncident) -> None:
    _merge_details(into, joined)
    for part in incidents.lock_parts(work.session, joined.row.reference):
        part.part_of = into.row.reference
    joined.row.part_of = into.row.reference
    if into.row.state in BACK and water.is_off(work.session, into.row):
        into.row.state = "water_off"
    for each in water.outages_of(work.session, into.row):
        publish_fact(work, each)
    joined.note("join", into.row.reference)
    into.note("join", joined.row.reference)


def _merge_details(into: LockedIncident, joined: LockedIncident) -> None:
    whole, part = into.row, joined.row
    officers = into.officer, joined.officer
    keeps = officers[0] or officers[1] or Officer.requester_of(into.work)
    for each in (into, joined):
        each.take(officer=keeps)
    whole.severity = min(whole.severity, part.severity)
    whole.state = furthest(whole.state, part.state)
    known = [IncidentFacts.model_validate(each.facts) for each in (whole, part)]
    whole.facts = _all_facts(*known).model_dump()
    had = officers[1]
    if had and had.phone and had.phone != keeps.phone:
        notify_taken_over(into.work, whole, had.phone, keeps.name)


def _all_facts(into: IncidentFacts, joined: IncidentFacts) -> IncidentFacts:
    """Merge findings: all streets and crews, and the target's firm, case and order if it has any.

    Values that are dropped or truncated remain in the log.
    """
    work = into if into.orgnr or into.case_number or into.order_id else joined
    streets = dict.fromkeys([*into.streets.splitlines(), *joined.streets.splitlines()])
    crews = dict.fromkeys(crew for crew in (into.crew, joined.crew) if crew)
    gathered = {"streets": "\n".join(streets)[:1000], "crew": ", ".join(crews)[:200]}
    return work.model_copy(update=gathered)
