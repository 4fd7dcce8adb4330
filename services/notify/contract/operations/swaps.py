"""Requests for shift swaps."""

from __future__ import annotations

from typing import Literal

from services.chassis.messages import Command, Nothing, staff
from services.chassis.norway import Instant
from services.notify.contract.roles import DUTY
from services.notify.contract.types.on_call import DutyLine
from services.notify.contract.types.roster import Person, SwapView


class AskSwap(Command[SwapView]):
    """Ask a colleague to take all or part of a shift, optionally in exchange for one of theirs.

    Raises BadInterval, NotADutyOfficer, ShiftNotHeld.
    """

    access = staff(*DUTY)

    line: DutyLine
    starts_at: Instant
    ends_at: Instant
    person_id: Person
    return_line: DutyLine | None = None
    return_starts_at: Instant | None = None
    return_ends_at: Instant | None = None


class AnswerSwap(Command[Nothing]):
    """Accept or decline a swap as the colleague asked, or withdraw it as the requester.

    Raises RosterEntryNotFound (also if it is answered or expired), ShiftNotHeld, NotADutyOfficer.
    """

    access = staff(*DUTY)

    swap_id: str
    answer: Literal["accept", "decline", "withdraw"]
