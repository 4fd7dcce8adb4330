"""Requests by which the utility reverses its own decision (forvaltningsloven section 35)."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.cases.contract.types.decisions import Ground, NoticeOmitted
from services.cases.contract.types.moves import StaffMove
from services.chassis.messages import Lines
from services.chassis.norway import Day

Reason = Annotated[str, Field(min_length=3, max_length=20000), Lines]


class AnnounceReversal(StaffMove):
    """Give advance notice that the decision may be reversed (approver). It remains in force."""

    action = "announce_reversal"
    reason: Reason
    respond_by: Day
    """The last day for the applicant's comments."""


class DropReversal(StaffMove):
    """Withdraw the advance notice of a reversal (approver)."""

    action = "drop_reversal"
    reason: Reason


class ReverseDecision(StaffMove):
    """Set the decision aside (approver). The case is decided again, with a new appeal period.

    On the grounds `invalid` and `other_basis`, an advance notice must have run out, unless
    `notice_omitted` says why not. `not_notified` needs a decision that has not been posted.
    """

    action = "reverse_decision"
    ground: Ground
    reason: Reason
    notice_omitted: NoticeOmitted | None = None
