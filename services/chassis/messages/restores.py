"""The report of a restore, to which every service contributes. See docs/backup.md."""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from services.chassis.messages.access import staff
from services.chassis.messages.refusal import Refusal
from services.chassis.messages.wire import Message, Query

Reviewer = Literal["administrator", "archivist", "duty_officer"]
FindingKind = Literal[
    "notice",
    "retained_notice",
    "incident",
    "case",
    "decision",
    "step",
    "order",
    "entry",
    "access_request",
    "message",
    "credit",
    "reversal",
    "skipped",
    "account",
    "firm",
    "key",
    "paused",
    "withdrawal",
    "shielding",
    "disposal",
]
"""In the order of the report, most urgent first."""
READ_BY: dict[str, tuple[FindingKind, ...]] = {
    "duty_officer": ("notice", "retained_notice", "incident", "order"),
    "caseworker": ("case", "decision", "step", "order", "message"),
    "archivist": (
        *("case", "decision", "step", "entry", "access_request", "message", "skipped"),
        *("shielding", "disposal"),
    ),
}
"""Administrators read every kind."""


class LostPeriod(Message):
    """The time from a backup until its restore."""

    backup_at: datetime
    at: datetime


class Finding(Message):
    """Something that a restore lost, applied again or paused."""

    restore_id: str
    kind: FindingKind
    subject: str
    """Its number or name."""
    at: datetime
    subject_id: str
    """The id of its case or notice, if the portal still has that."""
    detail: str
    """For a decision or step, the names of the lost actions, separated by spaces."""
    inform: str
    """Who has seen it or relies on it."""


class Findings(Message):
    """A page of one service's findings."""

    items: list[Finding]
    next: str | None = None


class ListFindingsRequest(Query[Findings]):
    """List this service's findings that the caller's roles may read."""

    access = staff("administrator", *READ_BY)

    cursor: str = ""


class PausedAfterRestore(Refusal):
    """A backup was restored, and an administrator has yet to review what it brought back."""

    kind = "unavailable"
