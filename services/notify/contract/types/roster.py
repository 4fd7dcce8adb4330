"""On-call roster types."""

from __future__ import annotations

from datetime import date, datetime
from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import Message
from services.chassis.norway import ClockTime, Day
from services.notify.contract.types.on_call import DutyLine, PersonOnCall, Watch

Person = Annotated[str, Field(min_length=1, max_length=64)]


class NewRotation(Message):
    """A rotation: people who take turns from a date until the tier's next rotation starts."""

    begins_on: Day
    hand_over: ClockTime
    """The time of day at which shifts change, in Norwegian local time."""
    days: Literal[1, 7]
    """The length of a shift in days."""
    people: list[Person] = Field(max_length=50)
    """Person ids in shift order. An empty list leaves the tier unstaffed."""


class RotationView(Message):
    """A rotation with the names of its people."""

    begins_on: date
    hand_over: ClockTime
    days: Literal[1, 7]
    people: list[PersonOnCall]


class OverrideView(Message):
    """A temporary assignment of an on-call tier to one person."""

    override_id: str
    starts_at: datetime
    ends_at: datetime
    person: PersonOnCall
    made_by: str


class RosterView(Message):
    """The rotations, overrides and resulting shifts of one on-call tier."""

    roster_id: DutyLine
    rotations: list[RotationView]
    overrides: list[OverrideView]
    shifts: list[Watch]


class SwapView(Message):
    """A request that a colleague take a shift, optionally in exchange for one of theirs."""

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
    """The people who would hold two tiers at once after the swap."""


class FlawView(Message):
    """A period in which a tier is unstaffed or unreachable, or a person holds two tiers."""

    fault: Literal["nobody", "unreachable", "twice"]
    line: DutyLine
    starts_at: datetime
    ends_at: datetime
    person: PersonOnCall | None


class Rosters(Message):
    """The rosters of all on-call tiers, their gaps and conflicts, and the eligible people."""

    items: list[RosterView]
    flaws: list[FlawView]
    swaps: list[SwapView]
    """The swaps that await an answer."""
    people: list[PersonOnCall]
    rotations_version: str = ""
    phones: list[str]
    """The fallback phones, called if no one on the roster acknowledges."""
    phones_version: str = ""
    has_backup: bool = False
    """Whether an emergency of any severity would now be escalated to a second phone."""
