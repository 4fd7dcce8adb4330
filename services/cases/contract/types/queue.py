"""Types for the staff queue: counts, columns and the choices of its filters."""

from __future__ import annotations

from typing import Literal

from services.cases.contract.types.enums import Texts
from services.cases.contract.types.overview import SavedViewView
from services.cases.contract.types.parties import PersonRef
from services.chassis.messages import Message

MAX_TOTAL = 1000
"""Lists that can include ended cases are counted up to this number, to bound the cost."""
QueueColumn = Literal[
    "type", "title", "place", "firm", "status", "due", "submitted", "updated", "caseworker", "zone"
]
"""The optional columns in display order. The case number is always shown."""
DEFAULT_COLUMNS: tuple[QueueColumn, ...] = ("type", "place", "firm", "status", "due", "caseworker")


class QueueCounts(Message):
    """The number of cases on each tab and work list of the queue. Only `all` is capped."""

    my_turn: int = 0
    """Cases that match the `my_turn` filter."""
    waiting_on_utility: int = 0
    mine: int = 0
    """The caller's open cases, whichever side must act next."""
    unassigned: int = 0
    """Cases that wait on the utility and have no caseworker."""
    without_zone: int = 0
    """Cases that wait on the utility and could not be routed to a zone."""
    awaiting_approval: int = 0
    waiting_on_firm: int = 0
    all: int = 0
    """All submitted cases; 1001 means more than 1000."""
    unanswered_letters: int = 0
    """Deficiency letters whose reply deadline has passed."""
    unchecked_documentation: int = 0
    """Cases with final documentation that awaits a check."""
    overdue_duties: int = 0
    """Permit obligations that are overdue."""
    time_requests: int = 0
    """Waiting requests for more time."""
    unlinked_appeals: int = 0
    """Appeals on paper that have not reached their decision."""


class QueueColumns(Message):
    """The optional columns that a user's queue shows."""

    columns: list[QueueColumn]


class QueueOptions(Message):
    """The caller's columns and saved views, and the choices of the queue's filters."""

    columns: list[QueueColumn] = [*DEFAULT_COLUMNS]
    views: list[SavedViewView] = []
    caseworkers: list[PersonRef] = []
    types: dict[str, Texts] = {}
    """Titles of the case types by code, in catalogue order."""
    zones: dict[str, str] = {}
    """Names of the zones by code, in alphabetical order."""
