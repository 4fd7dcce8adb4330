"""Operations that report an emergency."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.chassis.wake import hold
from services.notify.contract.errors import IncidentNotFound
from services.notify.contract.events.incidents import IncidentReported, PageAccepted
from services.notify.contract.operations.reporting import (
    FollowReport,
    KeepRecording,
    ReportEmergency,
    SendStatusLink,
    WriteDownReport,
)
from services.notify.contract.references import new_reference, reference_for
from services.notify.contract.types.emergencies import EmergencyReport, Place, ReportProgress
from services.notify.contract.types.incidents import IncidentRow
from services.notify.incidents import water
from services.notify.incidents.locked_incident import LockedIncident, write_log
from services.notify.incidents.model.incidents import Incident
from services.notify.incidents.order_reports import is_same_order
from services.notify.incidents.pager import new_incident, note_first_page, page_first
from services.notify.incidents.reporters import queue_status_link
from services.notify.incidents.store import incident_log, incidents
from services.notify.incidents.texts import replaced_text
from services.notify.incidents.views import public_view

RETRY_WINDOW = timedelta(days=1)
"""A report made this long after the incident that has its reference is another emergency."""
FIRST_PAGE_SECONDS = 0.15
"""About twice the time from a report until its call is placed."""


def report_emergency(request: ReportEmergency, work: Work) -> IncidentRow:
    """Store a report, idempotently by reference, and page the person on call.

    Reports beyond a source's first few are batched. The first page is skipped if the lifeline has
    already called or the incident is acknowledged; escalation continues as usual. That also
    decides the first page of an urgent order whose event arrived before the lifeline's copy.
    """
    hold("alert_subscribers", "deliver_ordinary", "deliver_bulk", seconds=FIRST_PAGE_SECONDS)
    incident = new_incident(work, request.report)
    is_new = incidents.add(work.session, incident)
    incident = incidents.lock(work.session, request.report.reference) or incident
    is_order = is_same_order(request.report, incident.source)
    if request.report.reported_at - incident.reported_at > RETRY_WINDOW and not is_order:
        report = request.report.model_copy(update={"reference": reference_for(incident.reference)})
        return report_emergency(request.model_copy(update={"report": report}), work)
    if is_new:
        reported = IncidentReported(reference=incident.reference, severity=incident.severity)
        work.emit(reported, utility=incident.utility)
    if is_new or (is_order and incident.rung_steps == 0 and incident.state == incidents.OPEN):
        if request.paged_by_lifeline or request.taken:
            note_first_page(work, incident)
        else:
            page_first(work, incident)
    _record_lifeline_call(incident, request, work)
    return public_view(incident)


def write_down_report(request: WriteDownReport, work: Work) -> IncidentRow:
    """Record a report taken by phone and acknowledge it as the actor, without paging.

    A new report has no source, so it is never batched or closed with a flood. For an existing
    incident, the previous text is logged. Raises IncidentNotFound.
    """
    if request.reference:
        incident = LockedIncident.load(work, request.reference, whole=False)
        before = EmergencyReport.model_validate(incident.row.report)
        given = request.over(before, place=_still_true(before, request.place))
        report = before.model_copy(update={**_report_fields(given), "unwritten": False})
        incident.row.report = report.model_dump(mode="json")
        if report.place.address != before.place.address:
            incident.row.located = None
        graver = incident.grade(request.severity)
        incident.take()
        incident.note("write_down", f"{replaced_text(before, report)}\n{graver}".strip())
        return incident.view()
    incident = LockedIncident(work, _add_phoned(work, _report_fields(request)))
    incident.take()
    return incident.view()


def _report_fields(request: WriteDownReport) -> dict[str, Any]:
    shared = EmergencyReport.model_fields.keys() - {"reference"}
    return {name: value for name, value in request if name in shared}


def _still_true(before: EmergencyReport, given: Place) -> Place | None:
    """Return the reported place without what belonged to a replaced address or position."""
    old, changed = before.place, given.model_dump(exclude_unset=True)
    dropped: dict[str, Any] = {}
    if changed.get("address", old.address) != old.address != "":
        dropped |= {"gnr": None, "bnr": None}
    if (changed.get("lat", old.lat), changed.get("lon", old.lon)) != (old.lat, old.lon):
        dropped["near"] = ""
    return None if before.unwritten else old.model_copy(update=dropped)


def _add_phoned(work: Work, fields: dict[str, Any]) -> Incident:
    """Store a phoned-in report under an unused reference."""
    while True:
        report = EmergencyReport(
            reference=new_reference(),
            utility=work.actor.utility,
            reported_at=work.now,
            **fields,
        )
        if incidents.add(work.session, new_incident(work, report)):
            break
    work.emit(IncidentReported(reference=report.reference, severity=report.severity))
    return work.session.get_one(Incident, report.reference)


def follow_report(request: FollowReport, work: Work) -> ReportProgress:
    """Return a report's status, without naming the officer. Raises IncidentNotFound."""
    reported = work.session.get(Incident, request.reference)
    if reported is None:
        raise IncidentNotFound
    whole = work.session.get(Incident, reported.part_of) if reported.part_of else None
    handled = whole or reported
    taken_at = reported.acknowledged_at or handled.acknowledged_at
    reporter = EmergencyReport.model_validate(reported.report).reporter
    return ReportProgress(
        reported_at=reported.reported_at,
        acknowledged_at=taken_at and max(taken_at, reported.reported_at),
        resolved_at=handled.resolved_at,
        work_state=handled.state,
        water_left_off=handled.state == "resolved" and water.is_off(work.session, handled),
        cause=handled.cause,
        utility=reported.utility,
        source=reported.source,
        photos_refused=incident_log.count_refused_photos(
            work.session, reported.reference, reporter.name
        ),
    )


def send_status_link(request: SendStatusLink, work: Work) -> Nothing:
    incident = work.session.get(Incident, request.reference)
    if incident is None:
        raise IncidentNotFound
    queue_status_link(work, EmergencyReport.model_validate(incident.report), request.secret)
    return Nothing()


def keep_recording(request: KeepRecording, work: Work) -> Nothing:
    incident = work.session.get(Incident, request.reference)
    if incident is None:
        raise IncidentNotFound
    write_log(work, incident.reference, "recording", by="", at=work.now, text=request.recording)
    return Nothing()


def _record_lifeline_call(incident: Incident, request: ReportEmergency, work: Work) -> None:
    """Record the time of the lifeline's call, and publish `PageAccepted` to confirm receipt."""
    rung_at = request.paged_by_lifeline
    if rung_at is not None and incident.paged_at is None:
        incident.paged_at = rung_at
        write_log(work, incident.reference, "ring_by_lifeline", by="", at=rung_at)
        accepted = PageAccepted(reference=incident.reference, channel="lifeline", at=rung_at)
        work.emit(accepted, utility=incident.utility)
