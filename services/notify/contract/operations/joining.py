"""Requests to merge and split reports of the same incident."""

from __future__ import annotations

from services.chassis.messages import Command
from services.notify.contract.types.incidents import IncidentRow


class JoinIncidents(Command[IncidentRow]):
    """Merge an incident into another, and return the other.

    Raises RoleMissing, IncidentNotFound, NotToBeJoined.
    """

    reference: str
    into: str


class PartIncident(Command[IncidentRow]):
    """Split a merged report off as its own incident. Raises RoleMissing, IncidentNotFound."""

    reference: str
