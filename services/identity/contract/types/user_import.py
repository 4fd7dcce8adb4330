"""Types for importing users from a file."""

from __future__ import annotations

from typing import Annotated, Any, Literal

from pydantic import BaseModel, ConfigDict, Field

from services.chassis.messages import Email, Message
from services.chassis.norway import Orgnr
from services.identity.contract.types.enums import Language, Name
from services.identity.contract.types.users import FirmRoles

ImportOutcome = Literal["new", "added", "changed", "unchanged", "refused"]
MOST_LINES = 1000


class ImportedUser(Message):
    """A parsed and validated row of a user import file."""

    name: Name
    email: Email
    orgnr: Orgnr
    roles: FirmRoles
    language: Language = "nb"


class LineProblem(BaseModel):
    """An error in an import row. `code` is a field validation code or an import-specific one."""

    model_config = ConfigDict(frozen=True)

    field: str
    code: str
    facts: dict[str, Any] = {}


class LineChange(Message):
    """A stored value that a row replaces. Roles and trades are codes, joined by `+`."""

    field: str
    before: str
    after: str


class ImportLine(Message):
    """The outcome of importing one user. `line` is the row's line number in the file."""

    line: int
    email: str
    """The email address as written in the file; empty if it is invalid."""
    outcome: ImportOutcome
    problems: list[LineProblem] = []
    changes: list[LineChange] = []


class ImportReport(Message):
    """The result of a user import: each row's outcome, and counts by outcome."""

    dry_run: bool
    lines: list[ImportLine]
    counts: dict[ImportOutcome, int]


FileContent = Annotated[str, Field(min_length=1, max_length=1_400_000)]
"""A base64-encoded file of at most 1 MiB before encoding."""
