"""Firms known from before, brought in from a file."""

from __future__ import annotations

from typing import Literal

from pydantic import Field

from services.chassis.messages import Message
from services.chassis.norway import Orgnr
from services.identity.contract.types.firms import NewFirm
from services.identity.contract.types.trades import TradeCode
from services.identity.contract.types.user_import import LineProblem

FirmImportOutcome = Literal["new", "changed", "unchanged", "refused"]


class ImportedFirm(NewFirm):
    """A line of the file as it is understood."""

    orgnr: Orgnr
    professions: list[TradeCode] = Field(min_length=1)


class FirmImportLine(Message):
    """The outcome of a row; `line` is its number in the file."""

    line: int
    name: str
    outcome: FirmImportOutcome
    problems: list[LineProblem] = []


class FirmImportReport(Message):
    """Line by line, and how many of each outcome."""

    dry_run: bool
    lines: list[FirmImportLine]
    counts: dict[FirmImportOutcome, int]
