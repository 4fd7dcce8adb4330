"""Requests that record the handling of an incident."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.chassis.messages import (
    SAME_VALUES,
    Command,
    Lines,
    OneLine,
    Partial,
    Versioned,
    staff,
)
from services.notify.contract.types.incidents import IncidentRow, IncidentStep

Waited = Annotated[
    int,
    Field(ge=0, le=366 * 86400, description="Seconds that the request waited for a connection."),
]


class RecordStep(Command[IncidentRow], Versioned):
    """Record a step such as "crew sent" or "water off". The first step also acknowledges the
    incident.

    Raises IncidentNotFound, IncidentMovedOn.
    """

    access = staff("duty_officer")
    already_done = "This is already the incident's latest step."

    reference: str
    step: IncidentStep
    waited: Waited = 0


class WriteIncidentLog(Command[IncidentRow]):
    """Add a note to the incident's append-only log. Raises IncidentNotFound."""

    access = staff("duty_officer")
    cannot_conflict = "It only adds something."

    reference: str
    text: Annotated[str, Field(min_length=1, max_length=4000), Lines]
    waited: Waited = 0


class RemovePhoto(Command[IncidentRow]):
    """Erase a photo from an incident and log who removed it.

    Does nothing if the photo does not exist. Raises IncidentNotFound.
    """

    access = staff("duty_officer")
    cannot_conflict = "It names one file, and leaves the others."

    reference: str
    document_id: str = Field(max_length=64)


class DescribeIncident(Command[IncidentRow], Versioned, Partial):
    """Update an incident's severity and findings; omitted fields are unchanged.

    Raises IncidentNotFound, and rejects a firm that is not approved.
    """

    access = staff("duty_officer")
    already_done = SAME_VALUES

    reference: str
    severity: int = Field(ge=1, le=4)
    streets: Annotated[str, Field(max_length=1000), Lines] = ""
    """The streets that have no water or discoloured water."""
    crew: Annotated[str, Field(max_length=200), OneLine] = ""
    orgnr: str = Field(default="", pattern=r"^(\d{9})?$")
    """The organisation number of the firm doing the work."""
    case_number: Annotated[str, Field(max_length=40), OneLine] = ""
