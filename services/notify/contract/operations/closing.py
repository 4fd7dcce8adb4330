"""Close incidents, and undo it."""

from __future__ import annotations

from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import Command, Lines
from services.notify.contract.types.incidents import ClosedIncidents, IncidentCause, IncidentRow


class ResolveIncident(Command[IncidentRow]):
    """The duty officer closes it, with what had happened and what was done.

    Where the water was shut off and not turned on since, `water` must say how it is now.
    """

    reference: str
    water: Literal["on", "stays_off"] | None = None
    cause: IncidentCause = "unknown"
    note: Annotated[str, Field(min_length=3, max_length=4000), Lines]


class ResolveSource(Command[ClosedIncidents]):
    """The duty officer closes the open incidents of the source that sent this one, with a note.

    A source is a network, which strangers may share.
    """

    reference: str
    only: list[str] | None = Field(default=None, min_length=1, max_length=200)
    """These of them; None: all, also those that came since one looked."""
    cause: IncidentCause = "false_report"
    note: Annotated[str, Field(min_length=3, max_length=4000), Lines]


class ReopenIncident(Command[IncidentRow]):
    """The duty officer undoes a closing: everything closed in the same move is open again."""

    reference: str
