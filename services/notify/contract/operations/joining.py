"""Requests to merge and split reports of the same incident."""

from __future__ import annotations

from pydantic import Field

from services.chassis.messages import Command, Versioned, staff
from services.notify.contract.types.incidents import IncidentRow


class JoinIncidents(Command[IncidentRow], Versioned):
    """Merge an incident into another, and return the other.

    Raises IncidentNotFound, NotToBeJoined.
    """

    access = staff("duty_officer")

    reference: str
    into: str
    also: list[str] = Field(default=[], max_length=20)
    """More incidents to merge into it, such as its `nearby_reports`."""


class PartIncident(Command[IncidentRow], Versioned):
    """Split a merged report off as its own incident. Raises IncidentNotFound."""

    access = staff("duty_officer")

    reference: str
