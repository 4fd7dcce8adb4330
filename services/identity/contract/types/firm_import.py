"""Types for importing firms from a file."""

from __future__ import annotations

from typing import Literal

from pydantic import Field

from services.chassis.messages import Message
from services.chassis.norway import Orgnr
from services.identity.contract.types.firms import NewFirm
from services.identity.contract.types.trades import TradeCode
from services.identity.contract.types.user_import import LineChange, LineProblem

FirmImportOutcome = Literal["new", "changed", "unchanged", "refused"]


class ImportedFirm(NewFirm):
    """A parsed and validated row of a firm import file."""

    orgnr: Orgnr
    professions: list[TradeCode] = Field(min_length=1)


class FirmImportLine(Message):
    """The outcome of importing one firm. `line` is the row's line number in the file."""

    line: int
    name: str
    outcome: FirmImportOutcome
    problems: list[LineProblem] = []
    changes: list[LineChange] = []


class FirmImportReport(Message):
    """The result of a firm import: each row's outcome, and counts by outcome."""

    dry_run: bool
    lines: list[FirmImportLine]
    counts: dict[FirmImportOutcome, int]
