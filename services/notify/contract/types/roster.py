"""The roster: who is on call when, weeks ahead."""

from __future__ import annotations

from datetime import date, datetime
from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import Message
from services.chassis.norway import ClockTime, Day
from services.notify.contract.types.on_call import DutyLine, PersonOnCall, Watch

Person = Annotated[str, Field(min_length=1, max_length=64)]


class NewRotation(Message):
    """People who take turns from a day on, until the line's next rotation begins."""

    begins_on: Day
    hand_over: ClockTime
    """Of every turn, as clocks in Norway show it."""
    days: Literal[1, 7]
    """How long a turn lasts."""
    people: list[Person] = Field(max_length=50)
    """Their ids, in the order of their turns; nobody: the line is not manned from then on."""


class RotationView(Message):
    """The same, with names."""

    begins_on: date
    hand_over: ClockTime
    days: Literal[1, 7]
    people: list[PersonOnCall]


class OverrideView(Message):
    """Somebody takes the line over for a while."""

    override_id: str
    starts_at: datetime
    ends_at: datetime
    person: PersonOnCall
    made_by: str


class RosterView(Message):
    """One line of the duty centre: how it is planned, and what comes of it."""

    roster_id: DutyLine
    rotations: list[RotationView]
    overrides: list[OverrideView]
    shifts: list[Watch]


class SwapView(Message):
    """Somebody asks a colleague to take a shift, perhaps for one of theirs."""

    swap_id: str
    line: DutyLine
    starts_at: datetime
    ends_at: datetime
    asked_by: PersonOnCall
    asked: PersonOnCall
    return_line: DutyLine | None
    return_starts_at: datetime | None
    return_ends_at: datetime | None
    double_booked: list[PersonOnCall] = []
    """Who would have two lines at once after it."""


class FlawView(Message):
    """A time in which nobody can be rung, or somebody has two lines."""

    fault: Literal["nobody", "unreachable", "twice"]
    line: DutyLine
    starts_at: datetime
    ends_at: datetime
    person: PersonOnCall | None


class Rosters(Message):
    """Every line, what is wrong with the plan, and who may be on it."""

    items: list[RosterView]
    flaws: list[FlawView]
    swaps: list[SwapView]
    """Those that wait for an answer."""
    people: list[PersonOnCall]
    rotations_version: str = ""
    phones: list[str]
    """Rung when nobody on the roster takes it."""
    phones_version: str = ""
