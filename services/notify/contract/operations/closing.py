"""Requests to close and reopen incidents."""

from __future__ import annotations

from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import Command, Lines, Replaced, Versioned, staff
from services.notify.contract.types.incidents import ClosedIncidents, IncidentCause, IncidentRow


class ResolveIncident(Command[IncidentRow], Versioned):
    """Close an incident, recording its cause and what was done.

    `water` is required if the water was shut off and has not been turned on again. With
    `confirmed`, it is also required if only the report or a public notice says that it is off.
    """

    access = staff("duty_officer")

    reference: str
    water: Literal["on", "stays_off"] | None = None
    check_water: Replaced = False
    cause: IncidentCause = "unknown"
    note: Annotated[str, Field(min_length=3, max_length=4000), Lines]


class ResolveSource(Command[ClosedIncidents]):
    """Close the open incidents reported from the same network as this one.

    Unrelated reporters may share a network.
    """

    access = staff("duty_officer")
    cannot_conflict = "It closes a flood of reports, and must not fail on one of them."

    reference: str
    only: list[str] | None = Field(default=None, min_length=1, max_length=200)
    """The incidents to close.

    None closes all, including any that arrived after the list was read.
    """
    cause: IncidentCause = "false_report"
    note: Annotated[str, Field(min_length=3, max_length=4000), Lines]


class ReopenIncident(Command[IncidentRow]):
    """Reopen an incident and all others that were closed with it."""

    access = staff("duty_officer")
    cannot_conflict = "It restores what closing ended, and leaves an open incident alone."

    reference: str
