"""Incident figures for reports. They contain no personal data."""

from __future__ import annotations

from datetime import date

from services.chassis.messages import Message


class IncidentFigures(Message):
    """A number of incidents, and minutes from the report until a duty officer took one."""

    incidents: int
    median_minutes_to_taken: int | None
    p90_minutes_to_taken: int | None
    median_minutes_to_water_off: int | None = None
    """From the report until the water was shut off, over the incidents in which it was."""
    median_minutes_without_water: int | None = None
    """From the first shut-off until the water was last turned on, over the incidents with both."""


class IncidentsOfMonth(IncidentFigures):
    """The incidents reported in one month."""

    month: date


class IncidentsOfSeverity(IncidentFigures):
    """The incidents of one severity."""

    severity: int


class IncidentSummary(Message):
    """The incidents of a period, without tests, false reports and merged reports."""

    total: IncidentFigures
    by_month: list[IncidentsOfMonth]
    """The months that had incidents, oldest first."""
    by_severity: list[IncidentsOfSeverity]
