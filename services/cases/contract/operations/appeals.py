"""Appeals of decisions."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.cases.contract.events.appeals import AppealPrepared
from services.cases.contract.types.moves import FirmMove, StaffMove
from services.chassis.messages import Lines, Query


class AppealDecision(FirmMove):
    """The firm appeals; a late appeal is taken in and flagged. Refuses NothingToAppeal."""

    action = "appeal"
    text: Annotated[str, Field(min_length=3, max_length=20000), Lines]
    """What should be changed, and why."""
    document_ids: list[str] = Field(default=[], max_length=20)


class WithdrawAppeal(FirmMove):
    """The firm takes the appeal back; the decision stands."""

    action = "withdraw_appeal"
    reason: Annotated[str, Field(max_length=2000), Lines] = ""


class AdmitAppeal(StaffMove):
    """A leader lets a late appeal in (forvaltningsloven section 31). Refuses AppealElsewhere."""

    action = "admit_appeal"
    reason: Annotated[str, Field(min_length=3, max_length=4000), Lines]


class RejectAppeal(StaffMove):
    """A leader rejects an appeal without trying it: too late, or not a party."""

    action = "reject_appeal"
    reason: Annotated[str, Field(min_length=3, max_length=4000), Lines]


class PrepareAppeal(StaffMove):
    """The utility keeps its decision, and writes the letter that the appeal goes on with."""

    action = "prepare_appeal"
    letter: Annotated[str, Field(min_length=3, max_length=4000), Lines]
    """What the letter begins with."""
    reason: Annotated[str, Field(min_length=3, max_length=20000), Lines]
    """The utility's own view, which stands in it."""


class PreviewAppealLetter(Query[AppealPrepared]):
    """What the move would tell, for its letter; nothing is written. Refuses as the move does."""

    move: PrepareAppeal


class SendOnAppeal(StaffMove):
    """The appeal has been sent to the appeal body, with the letter that was prepared."""

    action = "send_on_appeal"
    reason: Annotated[str, Field(max_length=20000), Lines] = ""
    """What the firm is told; the utility's own view when nothing is said."""


class OverturnDecision(StaffMove):
    """The decision falls, by the utility's own doing or the appeal body's; a new one is made."""

    action = "overturn_decision"
    reason: Annotated[str, Field(min_length=3, max_length=20000), Lines]


class UpholdDecision(StaffMove):
    """The appeal body found that the decision stands."""

    action = "uphold_decision"
    reason: Annotated[str, Field(min_length=3, max_length=20000), Lines]
