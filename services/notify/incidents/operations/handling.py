"""Operations that record the handling of an incident."""

from __future__ import annotations

from datetime import datetime, timedelta

from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest
from services.notify.contract.events.incidents import IncidentPhotoRemoved
from services.notify.contract.operations.handling import (
    DescribeIncident,
    RecordStep,
    RemovePhoto,
    WriteIncidentLog,
)
from services.notify.contract.types.incidents import IncidentFacts, IncidentPhoto, IncidentRow
from services.notify.directory import store as contacts
from services.notify.incidents import water
from services.notify.incidents.locked_incident import LockedIncident
from services.notify.incidents.rules.transitions import STEPS, state_after
from services.notify.incidents.store import incident_log, incidents

SLOWEST_REQUEST = timedelta(seconds=30)
"""How wrong the time of an action that waited can be, since `waited` omits the time in transit."""


def record_step(request: RecordStep, work: Work) -> IncidentRow:
    """Record a handling step, acknowledging the incident if needed. Repeating a step does nothing.

    A step that waited is logged at its own time, and leaves the state of a later one.
    Raises IncidentNotFound, IncidentMovedOn.
    """
    incident = LockedIncident.load_with_outages(work, request.reference)
    row, step = incident.row, request.step
    at = _time_of(incident, request.waited)
    log = incident_log.entries(work.session, [row.reference]) if request.waited else ()
    is_overtaken = any(each.at > at and each.kind in (*STEPS, "leave_off") for each in log)
    is_early = step in ("send_crew", "arrive") and row.state == "water_off"
    if is_early and water.is_only_announced(work.session, row):
        incident.note(step, at=at)  # residents were warned before the crew was logged
    elif (is_overtaken and row.state != "resolved") or row.state != state_after(row.state, step):
        incident.take(at)
        row.state = row.state if is_overtaken else state_after(row.state, step)
        incident.note(step, at=at)
        if step in ("shut_off", "turn_on"):
            water.record(work, row, is_on=step == "turn_on", at=at)
    return incident.view()


def _time_of(incident: LockedIncident, waited: int) -> datetime:
    """Return when an action that waited was taken. Those close in time retain their order."""
    work, row = incident.work, incident.row
    at = max(work.now - timedelta(seconds=waited), row.reported_at)
    for entry in incident_log.entries(work.session, [row.reference]) if waited else ():
        if at <= entry.at < at + SLOWEST_REQUEST:
            at = entry.at + timedelta(milliseconds=1)
    return min(at, work.now)


def write_incident_log(request: WriteIncidentLog, work: Work) -> IncidentRow:
    """Add a note to an incident's log, even if it is closed.

    Raises IncidentNotFound.
    """
    incident = LockedIncident.load(work, request.reference)
    incident.note("note", request.text, at=_time_of(incident, request.waited))
    return incident.view()


def remove_photo(request: RemovePhoto, work: Work) -> IncidentRow:
    """Remove a photo from an incident or a merged report. The documents service erases the file.

    Raises IncidentNotFound.
    """
    incident = LockedIncident.load(work, request.reference)
    parts = incidents.lock_parts(work.session, incident.row.reference)
    about = [incident.row.reference, *(each.reference for each in parts)]
    photos = incident_log.photos(work.session, about)
    if taken := photos.get(request.document_id):
        photo, by = IncidentPhoto(document_id=request.document_id), work.actor.name
        incident.note("remove_photo", photo=photo)
        removed = IncidentPhotoRemoved(
            reference=taken.reference, document_id=photo.document_id, by=by
        )
        work.emit(removed)
    return incident.view()


def describe_incident(request: DescribeIncident, work: Work) -> IncidentRow:
    """Update an incident's severity, affected streets, crew, firm and case.

    Raising the severity of an unacknowledged incident escalates it immediately.

    Raises IncidentNotFound, and InvalidRequest for an unapproved firm or an unknown
    case.
    """
    incident = LockedIncident.load(work, request.reference)
    known = IncidentFacts.model_validate(incident.row.facts)
    request = request.over(known)
    firm = contacts.approved_firm(work.session, work.actor.utility, request.orgnr)
    if request.orgnr and firm is None:
        raise InvalidRequest(errors=[FieldError(field="orgnr", code="no_approved_firm")])
    number = request.case_number.upper()
    case = contacts.numbered_case(work.session, work.actor.utility, number)
    if number and case is None:
        raise InvalidRequest(errors=[FieldError(field="case_number", code="no_such_case")])
    same_case = number == known.case_number
    found = IncidentFacts(
        streets=request.streets,
        crew=request.crew,
        orgnr=request.orgnr,
        firm=firm.name if firm else "",
        case_number=number,
        case_id=case.case_id if case else known.case_id if same_case else "",
        order_id=known.order_id,
        asked_firm=known.asked_firm,
    )
    if (found, request.severity) != (known, incident.row.severity):
        if request.severity < incident.row.severity and incident.row.state == incidents.OPEN:
            incident.row.escalate_at = work.now
        incident.row.facts = found.model_dump()
        graver = incident.grade(request.severity)
        incident.note("describe", _log_text(graver, found))
    return incident.view()


def _log_text(severity: str, found: IncidentFacts) -> str:
    """Return the log text for updated findings."""
    content = (severity, found.streets, found.crew, found.firm, found.case_number)
    return "\n".join(part for part in content if part)
