"""Ending a case, opening it again, and more time."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.cases.contract.types.moves import FirmMove, Judgement, StaffMove
from services.chassis.messages import Lines
from services.chassis.norway import Day


class CloseCase(Judgement):
    """Nothing more is to be done; a notice may be taken note of so.

    Refuses InvalidRequest, naming what is still open, without `sure`.
    """

    action = "close"
    reason: Annotated[str, Field(max_length=2000), Lines] = ""
    sure: bool = False
    """It is to end though water is off, somebody is to come, the open trench was not in order, or
    work or an answer is not done."""


class AcceptNotice(Judgement):
    """The utility takes note of a notice: it needs no decision, and the work may start."""

    action = "accept_notice"
    reason: Annotated[str, Field(max_length=2000), Lines] = ""
    """A remark to the firm."""
    sure: bool = False
    """As in `ProposeDecision`."""


class ReopenCase(StaffMove):
    """A leader opens a case again; the reason is logged."""

    action = "reopen"
    reason: Annotated[str, Field(min_length=3, max_length=2000), Lines]


class ReportStart(FirmMove):
    """The firm tells that the work has begun, so that the approval does not lapse."""

    action = "report_start"
    started_on: Day | None = None
    """None: today. Refuses DateAhead."""


class ExtendCase(StaffMove):
    """The utility needs more time; the firm is told.

    Refuses LimitPassed, BadExtension, and InvalidRequest for a date far ahead without `sure`.
    """

    action = "extend"
    until: Day
    """The last day; a weekend or holiday moves to the next working day."""
    reason: Annotated[str, Field(min_length=3, max_length=2000), Lines]
    sure: bool = False
    """The date is meant, though it is more than twelve weeks after the limit."""
