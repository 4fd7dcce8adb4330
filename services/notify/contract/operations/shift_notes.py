"""Requests for shift handover notes."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.chassis.messages import Command, Lines, Query, staff
from services.notify.contract.types.property_incidents import INCIDENT_READER_ROLES
from services.notify.contract.types.shift_notes import ShiftNote, ShiftNotes


class WriteShiftNote(Command[ShiftNote]):
    """Write a handover note for the next shift."""

    access = staff("duty_officer")

    text: Annotated[str, Field(min_length=3, max_length=4000), Lines]


class ListShiftNotes(Query[ShiftNotes]):
    """List the latest handover notes."""

    access = staff(*INCIDENT_READER_ROLES)

    limit: int = Field(default=10, ge=1, le=100)
