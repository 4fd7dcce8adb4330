"""What is done about an incident between taking and closing it."""

from __future__ import annotations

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
from services.notify.incidents.locked_incident import LockedIncident
from services.notify.incidents.rules.transitions import state_after
from services.notify.incidents.store import incident_log, incidents
from services.notify.incidents.views import version


def record_step(request: RecordStep, work: Work) -> IncidentRow:
    """One step on; the same step again changes nothing. Who takes a step takes the incident.

    Refuses RoleMissing, IncidentNotFound, IncidentMovedOn.
    """
    incident = LockedIncident.load(work, request.reference)
    reached = state_after(incident.row.state, request.step)
    if incident.row.state != reached:
        incident.take()
        incident.row.state = reached
        incident.note(request.step)
    return incident.view()


def write_incident_log(request: WriteIncidentLog, work: Work) -> IncidentRow:
    """A line for whoever reads it later, also when the incident is closed.

    Refuses RoleMissing, IncidentNotFound.
    """
    incident = LockedIncident.load(work, request.reference)
    incident.note("note", request.text)
    return incident.view()


def remove_photo(request: RemovePhoto, work: Work) -> IncidentRow:
    """From the incident, or from a report that was joined to it; documents erases it.

    Refuses RoleMissing, IncidentNotFound.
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
    """How grave it is, who is without water, and who works there.

    When it is graver than thought and nobody has it, the next is rung at once.

    Refuses RoleMissing, IncidentNotFound, Overtaken, and InvalidRequest for a firm that is not
    approved or a case that is not there.
    """
    incident = LockedIncident.load(work, request.reference)
    request.ensure_newest(version(incident.row))
    known = IncidentFacts.model_validate(incident.row.facts)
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
        incident.note("describe", _said(graver, found))
    return incident.view()


def _said(severity: str, found: IncidentFacts) -> str:
    """What the log keeps of it."""
    said = (severity, found.streets, found.crew, found.firm, found.case_number)
    return "\n".join(part for part in said if part)
