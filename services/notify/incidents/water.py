"""Whether the water is off at an incident."""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from sqlalchemy.orm import Session

from services.notify.incidents.model.incidents import Incident
from services.notify.incidents.store import incident_log, incidents
from services.notify.public_notices import store as public_notices


def off_according_to(
    session: Session, incident: Incident, at: datetime
) -> Literal["log", "report", "notice"] | None:
    """Return what says that the water is off, also at a merged incident.

    A logged turn-on overrules the notice, and the reports that came before it.
    """
    whole = _with_parts(session, incident)
    references = [each.reference for each in whole]
    entry = incident_log.latest_water_entry(session, references)
    if entry and entry.kind != "turn_on":
        return "log"
    current = (each for each in whole if entry is None or each.reported_at > entry.at)
    if any(each.report.get("water_off") in ("yes", "partly") for each in current):
        return "report"
    if entry:
        return None
    closures = public_notices.closures_of_incidents(session, incident.utility, at)
    return "notice" if any(each.incident in references for each in closures) else None


def shut_off_at(session: Session, incident: Incident) -> datetime | None:
    """Return when the crew shut off the water; None if they have not, or it is on again."""
    references = [each.reference for each in _with_parts(session, incident)]
    entry = incident_log.latest_water_entry(session, references)
    return entry.at if entry and entry.kind == "shut_off" else None


def is_logged_off_by_person(session: Session, reference: str) -> bool:
    """Return whether the log says that the water is off, in an entry that no order wrote."""
    incident = session.get_one(Incident, reference)
    whole = session.get_one(Incident, incident.part_of or reference)
    references = [each.reference for each in _with_parts(session, whole)]
    entry = incident_log.latest_water_entry(session, references)
    return bool(entry and entry.kind != "turn_on" and entry.by_name)


def _with_parts(session: Session, incident: Incident) -> list[Incident]:
    parts = incidents.parts_of(session, [incident.reference])
    return [incident, *parts.get(incident.reference, ())]
