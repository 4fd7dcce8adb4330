"""Cases of the system that was there before, on their way into the portal."""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from services.cases.contract.types.enums import Status, Texts
from services.cases.contract.types.parties import PersonRef
from services.chassis.messages import Message

LegacyColumn = Literal[
    "number",
    "type",
    "status",
    "title",
    "received",
    "ended",
    "orgnr",
    "firm",
    "kommunenr",
    "gnr",
    "bnr",
    "fnr",
    "snr",
    "address",
    "client",
    "caseworker",
    "description",
    "designer",
    "builder",
]
"""What a file may say of a case. `designer` and `builder`: organisation numbers of firms on it."""

LegacyFault = Literal[
    "missing",
    "word_unknown",
    "status_of_another_type",
    "date_invalid",
    "date_ahead",
    "ended_before_received",
    "orgnr_invalid",
    "property_invalid",
    "property_ambiguous",
    "kommunenr_invalid",
    "national_id",
    "repeated",
    "number_taken",
]
"""What keeps a row out until it is mended."""

LegacyRemark = Literal["orgnr_missing", "property_missing", "changed_here", "shortened"]
"""What is better mended, and keeps no case out. `changed_here`: somebody has worked on the case in
the portal, so the file changes nothing of it any more."""

LegacyState = Literal["unread", "stopped", "ready", "done"]
"""`stopped` by a fault; `done`: the case is in the portal as the file says."""


class LegacyProblem(Message):
    """One thing about one cell."""

    column: LegacyColumn
    code: LegacyFault | LegacyRemark
    keeps_out: bool


class RepeatedRow(Message):
    """What a file says where a number stands again."""

    line: int
    cells: dict[LegacyColumn, str]


class LegacyRow(Message):
    """A row of the file, with what was mended since; `case_id` once it is in the portal."""

    number: str
    line: int
    cells: dict[LegacyColumn, str]
    state: LegacyState
    problems: list[LegacyProblem]
    case_id: str | None
    other: RepeatedRow | None = None
    """When the file names the number twice and says different things, until somebody has looked."""


class LegacyRows(Message):
    """In the order of the file."""

    items: list[LegacyRow]
    next: str | None


class LegacyCount(Message):
    """How many rows have one thing."""

    column: LegacyColumn
    code: LegacyFault | LegacyRemark
    keeps_out: bool
    rows: int


class UnknownWord(Message):
    """A type or status nobody has explained yet."""

    column: Literal["type", "status"]
    written: str
    rows: int


class MissingFirm(Message):
    """A firm with cases that is not in the portal: it sees them once it is let in."""

    orgnr: str
    name: str
    rows: int
    open: int
    """Of them, those that have not ended."""


class TypeChoice(Message):
    """What a word of the old system may stand for."""

    code: str
    title: Texts


class LegacyImport(Message):
    """How far it has come, and what is left."""

    unread: int
    stopped: int
    ready: int
    done: int
    problems: list[LegacyCount]
    words: list[UnknownWord]
    """The most frequent first, at most a hundred."""
    firms: list[MissingFirm]
    """The same."""
    types: list[TypeChoice]
    statuses: list[Status]
    running: bool
    """Cases are being brought over now."""
    begun_by: PersonRef | None
    begun_at: datetime | None
    missing: int
    """Done, and yet not in the portal: always 0, and looked up each time."""


class StagedRows(Message):
    """What became of some rows of a file."""

    new: int
    changed: int
    unchanged: int
    without_number: list[int]
    """Lines that name no case, and were left out."""
    mapping: dict[str, int] = {}
    """The column that each field was read from, counted from 1."""
