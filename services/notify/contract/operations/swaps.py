"""Colleagues swap shifts (duty officer, administrator). All refuse RoleMissing."""

from __future__ import annotations

from typing import Literal

from services.chassis.messages import Command, Nothing
from services.chassis.norway import Instant
from services.notify.contract.types.on_call import DutyLine
from services.notify.contract.types.roster import Person, SwapView


class AskSwap(Command[SwapView]):
    """Ask a colleague to take one's shift, or a part of it, perhaps for one of theirs.

    Refuses BadInterval, NotADutyOfficer, ShiftNotHeld.
    """

    line: DutyLine
    starts_at: Instant
    ends_at: Instant
    person_id: Person
    return_line: DutyLine | None = None
    return_starts_at: Instant | None = None
    return_ends_at: Instant | None = None


class AnswerSwap(Command[Nothing]):
    """Who was asked says yes or no; who asked takes it back.

    Refuses RosterEntryNotFound (also when it is answered or over), ShiftNotHeld, NotADutyOfficer.
    """

    swap_id: str
    answer: Literal["accept", "decline", "withdraw"]
