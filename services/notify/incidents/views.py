"""Convert incidents to their contract views."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime

from sqlalchemy.orm import Session

from services.chassis.db.work import Work
from services.notify.contract.references import is_test
from services.notify.contract.types.emergencies import EmergencyReport, Place
from services.notify.contract.types.incidents import (
    Colleague,
    IncidentFacts,
    IncidentNotice,
    IncidentPhoto,
    IncidentRow,
    IncidentView,
    JoinedReport,
    LogEntry,
)
from services.notify.contract.types.logbook import LoggedIncident
from services.notify.directory import store as contacts
from services.notify.incidents import versions, water
from services.notify.incidents.model.incidents import Incident, IncidentEntry
from services.notify.incidents.rules.transitions import next_step, open_steps
from services.notify.incidents.store import incident_list, incident_log, incidents
from services.notify.incidents.texts import describe_place, reporter_name
from services.notify.on_call.store import escalation
from services.notify.outages import areas
from services.notify.public_notices import store as public_notices
from services.notify.public_notices.rules import follow_ups

NEARBY_METRES = 300
MAX_NEARBY = 20
WATER = ("unknown", "no", "partly", "yes")
"""The water states, from least to most severe."""


def view(incident: Incident, parts: Sequence[Incident] = (), same_source: int = 0) -> IncidentRow:
    """Return an incident's list row, with its merged reports and the count from the same
    network.
    """
    report = _report(incident)
    dangers = [hazard for each in (incident, *parts) for hazard in _report(each).hazards]
    return IncidentRow(
        reference=incident.reference,
        reported_at=incident.reported_at,
        severity=incident.severity,
        place=_place(report),
        description=report.description,
        reporter_name=reporter_name(report),
        reporter_phone=report.reporter.phone,
        state=incident.state,
        paged_at=incident.paged_at,
        acknowledged_at=incident.acknowledged_at,
        acknowledged_by=incident.acknowledged_by,
        acknowledged_phone=incident.acknowledged_phone,
        acknowledged_by_id=incident.acknowledged_by_id,
        called_at=incident.called_at,
        calls=incident.rung_steps,
        hazards=list(dict.fromkeys(dangers)),
        water_off=max((_report(each).water_off for each in (incident, *parts)), key=WATER.index),
        unwritten=report.unwritten,
        resolved_at=incident.resolved_at,
        resolved_by=incident.resolved_by,
        note=incident.note,
        cause=incident.cause,
        joined=[_joined(part) for part in parts],
        source=incident.source,
        same_source=same_source,
    )


def _report(incident: Incident) -> EmergencyReport:
    return EmergencyReport.model_validate(incident.report)


def _place(report: EmergencyReport) -> str:
    return describe_place(report.place, "nb")


def _joined(part: Incident) -> JoinedReport:
    report = _report(part)
    return JoinedReport(
        reference=part.reference,
        reported_at=part.reported_at,
        place=_place(report),
        description=report.description,
        reporter_name=reporter_name(report),
        reporter_phone=report.reporter.phone,
    )


def whole_view(work: Work, incident: Incident) -> IncidentView:
    """Return an incident's full details and log, for a duty officer."""
    session, reader, at = work.session, work.actor.user_id, work.now
    report, requested = _report(incident), incident.asked_phone or ""
    parts = incidents.parts_of(session, [incident.reference]).get(incident.reference, [])
    places = [_report(each).place for each in (incident, *parts)]
    counts = incident_list.count_unresolved(session, incident.utility)
    colleagues = contacts.duty_officers(session, incident.utility)
    asked_of = next((each for each in colleagues if requested and each.mobile == requested), None)
    return IncidentView(
        **dict(view(incident, parts, counts.get(incident.source, 0))),
        version_token=versions.token_of(session, incident.reference),
        report=report,
        lat=next((each.lat for each in places if each.lat is not None), None),
        lon=next((each.lon for each in places if each.lon is not None), None),
        reporter_role=report.reporter.role,
        facts=_facts(session, incident),
        part_of=incident.part_of,
        asked=asked_of.name if asked_of else "",
        asked_id=asked_of.person_id if asked_of else "",
        asked_phone=requested,
        colleagues=[
            Colleague(person_id=each.person_id, name=each.name, phone=each.mobile or "")
            for each in colleagues
            if each.person_id not in (reader, incident.acknowledged_by_id)
        ],
        has_one_phone=incident.state == incidents.OPEN and _has_one_phone(work, incident),
        is_water_off=water.is_off(session, incident),
        is_reported_off=water.is_reported_off(session, incident),
        is_unannounced=bool(water.unannounced(work, incident)),
        unlocated={
            each.reference: place.address
            for each, place in zip((incident, *parts), places, strict=True)
            if place.address and not water.position_of(each)
        },
        nearby_reports=[_joined(each) for each in _nearby(session, incident, places)],
        steps=open_steps(incident.state),
        next_step=next_step(incident.state),
        log=_log(session, (incident, *parts)),
        notices=_notices(session, [each.reference for each in (incident, *parts)], at),
    )


def _has_one_phone(work: Work, incident: Incident) -> bool:
    return escalation.phone_counts(work.session, incident.utility, work.now)[incident.severity] == 1


def _nearby(session: Session, incident: Incident, places: Sequence[Place]) -> list[Incident]:
    if incident.state == "resolved" or is_test(incident.reference):
        return []
    circles = [ring for x in places for ring in areas.around(x.lat, x.lon, NEARBY_METRES)]
    nearby = areas.area_of(circles)
    streets = {areas.street_of(each.address).casefold() for each in places} - {""}

    def is_near(place: Place) -> bool:
        if circles and place.lat is not None and place.lon is not None:
            return areas.covers(nearby, place.lat, place.lon)
        return areas.street_of(place.address).casefold() in streets

    others = incident_list.unmerged_open(session, incident.utility)
    return [x for x in others if x is not incident and is_near(_report(x).place)][:MAX_NEARBY]


def _notices(session: Session, references: Sequence[str], at: datetime) -> list[IncidentNotice]:
    return [
        IncidentNotice(
            notice_id=notice.notice_id,
            title=notice.title,
            is_published=notice.published_at is not None,
            holds=holds,
            may_end="water_back" in follow_ups(notice.kind),
        )
        for notice, holds in public_notices.about_incidents(session, references, at)
    ]


def _facts(session: Session, incident: Incident) -> IncidentFacts:
    """Return the findings with the linked case's current number, which is empty for a draft."""
    facts = IncidentFacts.model_validate(incident.facts)
    case = contacts.case_party(session, facts.case_id) if facts.case_id else None
    return facts.model_copy(update={"case_number": case.number or ""}) if case else facts


def _photo(entry: IncidentEntry, kept: Mapping[str, IncidentEntry]) -> IncidentPhoto | None:
    if entry.kind != "photo" or entry.photo is None or entry.photo["document_id"] not in kept:
        return None
    return IncidentPhoto.model_validate(entry.photo)


def logged(session: Session, incident: Incident, parts: Sequence[Incident]) -> LoggedIncident:
    """Return an incident as a logbook entry."""
    return LoggedIncident(
        reference=incident.reference,
        place=_place(_report(incident)),
        severity=incident.severity,
        cause=incident.cause,
        log=_log(session, (incident, *parts)),
    )


def _log(session: Session, reports: Sequence[Incident]) -> list[LogEntry]:
    """Build one log from the reports, pages and entries of an incident and its merged reports.

    An action that applied to several of them appears once.
    """
    whole = reports[0]
    about = {each.reference: "" if each is whole else each.reference for each in reports}
    written = incident_log.entries(session, list(about))
    kept = incident_log.photos(session, list(about))
    once: dict[tuple[object, ...], LogEntry] = {}
    for entry in sorted(written, key=lambda each: each.reference != whole.reference):
        if entry.kind != "join" or entry.reference == whole.reference:
            once.setdefault(
                (entry.at, entry.kind, entry.by_name, entry.text, str(entry.photo)),
                LogEntry(
                    at=entry.at,
                    kind=entry.kind,
                    by=entry.by_name,
                    text=entry.text,
                    report=about[entry.reference],
                    photo=_photo(entry, kept),
                ),
            )
    entries = list(once.values())
    rings = [ring for each in reports for ring in incident_log.logged_pages(session, each)]
    names = incident_log.names_of(session, whole.utility, {ring.phone for ring in rings})
    for ring in dict.fromkeys(rings):
        name = names.get(ring.phone, "")
        entries.append(
            LogEntry(at=ring.at, kind="ring", by=name, phone=ring.phone, answered=ring.answered)
        )
    for each in reports:
        report_data = _report(each)
        entries.append(
            LogEntry(
                at=each.reported_at,
                kind="report",
                by=reporter_name(report_data),
                phone=report_data.reporter.phone,
                report=about[each.reference],
            )
        )
    return sorted(entries, key=lambda entry: (entry.at, entry.kind != "report"))


def public_view(incident: Incident) -> IncidentRow:
    """Return an incident's row without staff-only fields, for an unauthenticated caller."""
    report = ("source", "place", "description", "reporter_name", "reporter_phone")
    hidden = dict.fromkeys(report, "")
    by = ("acknowledged_by", "acknowledged_phone", "acknowledged_by_id", "resolved_by")
    unsaid = dict.fromkeys((*by, "note", "cause"))
    return view(incident).model_copy(update={**hidden, **unsaid, "hazards": []})
