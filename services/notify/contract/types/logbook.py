"""Types for the duty centre's logbook and statistics."""

from __future__ import annotations

from datetime import date

from services.chassis.messages import Message
from services.notify.contract.types.incidents import IncidentCause, LogEntry


class LoggedIncident(Message):
    """An incident with its log."""

    reference: str
    place: str
    severity: int
    cause: IncidentCause | None
    log: list[LogEntry]


class Logbook(Message):
    """A page of incidents with their logs, oldest report first."""

    items: list[LoggedIncident]
    next: str | None = None


class IncidentCount(Message):
    """The incident count and median response times for one month and severity.

    Times are minutes from the report, over the incidents that reached each stage.
    """

    month: date
    severity: int
    count: int
    minutes_to_taken: int | None
    minutes_to_water_off: int | None
    minutes_to_water_on: int | None


class IncidentCounts(Message):
    """Incident statistics, latest month first, excluding false and merged reports."""

    since: date
    until: date
    items: list[IncidentCount]
