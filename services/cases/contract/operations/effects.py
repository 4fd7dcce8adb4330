"""Requests by which staff let held work go on, and end or restore a permit."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.cases.contract.types.moves import StaffMove
from services.chassis.messages import Lines

Reason = Annotated[str, Field(min_length=3, max_length=2000), Lines]


class ReleaseHold(StaffMove):
    """Let the work go on in spite of the cases that now hold it (approver)."""

    action = "release_hold"
    reason: Reason


class EndPermit(StaffMove):
    """End a permit that is no longer in use, with its obligations (approver)."""

    action = "end_permit"
    reason: Reason


class RestorePermit(StaffMove):
    """Undo `EndPermit` (approver). The obligations return with their original deadlines."""

    action = "restore_permit"
    reason: Reason
