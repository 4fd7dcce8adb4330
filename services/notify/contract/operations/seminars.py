"""Requests to plan, publish and cancel seminars."""

from __future__ import annotations

from datetime import date
from typing import Annotated, Literal

from pydantic import Field, ValidationInfo, field_validator
from pydantic_core import PydanticCustomError

from services.chassis.messages import (
    PUBLIC,
    Edit,
    Lines,
    MovingList,
    Nothing,
    OneLine,
    Query,
    staff,
)
from services.chassis.norway import Day, NoNationalId
from services.notify.contract.types.seminars import (
    LongText,
    NewSlot,
    SeminarList,
    SeminarView,
    Venue,
    WhichSeminars,
)

Title = Annotated[str, Field(max_length=150), NoNationalId, OneLine]
About = Annotated[str, Field(max_length=4000), NoNationalId, Lines]


class ListSeminars(MovingList, Query[SeminarList]):
    """List upcoming or past seminars (public), or drafts (editor)."""

    access = PUBLIC

    utility: str
    which: WhichSeminars = "coming"
    cursor: str = Field(default="", max_length=400)
    limit: int = Field(default=20, ge=1, le=100)


class GetSeminar(Query[SeminarView]):
    """Get a seminar (public once published), with the sign-ups of the caller's firm.

    Raises SeminarNotFound.
    """

    access = PUBLIC

    utility: str
    slug: str


class WriteSeminar(Edit[SeminarView]):
    """Create or update a seminar. Firms that signed up are notified of a new time or venue.

    `seen` is the seminar's `revision`. Raises SeminarNotFound, Overtaken, SlotInUse.
    """

    access = staff("editor")
    nested = ("venue",)

    slug: str = ""
    """The seminar to update; empty to create one with a generated slug."""
    title: dict[Literal["nb", "nn", "en"], Title]
    about: dict[Literal["nb", "nn", "en"], About]
    venue: Venue
    day: Day
    answer_by: Day
    """The last day to sign up, until midnight in Oslo."""
    slots: list[NewSlot] = Field(min_length=1, max_length=8)

    @field_validator("answer_by")
    @classmethod
    def _is_not_after_the_day(cls, answer_by: date, info: ValidationInfo) -> date:
        """Validate the deadline per field, so that it is reported with the other field errors."""
        if "day" in info.data and answer_by > info.data["day"]:
            raise PydanticCustomError("after_the_day", "The last day comes after the seminar")
        return answer_by


class PublishSeminar(Edit[SeminarView]):
    """Publish a seminar and open it for sign-up.

    `seen` is the seminar's `revision`. Raises SeminarNotFound, Overtaken.
    """

    access = staff("editor")
    already_done = "The seminar is already published."

    slug: str


class ThankForSeminar(Edit[SeminarView]):
    """Publish a thank-you note on the seminar's page, and mail it once to the attendees.

    `seen` is the seminar's `revision`. Raises SeminarNotFound, SeminarNotHeld, Overtaken.
    """

    access = staff("editor")

    slug: str
    thanks: dict[Literal["nb", "nn", "en"], About]


class CallOffSeminar(Edit[Nothing]):
    """Cancel a seminar and notify the firms that signed up. A draft is deleted.

    `seen` is the seminar's `revision`. Raises SeminarNotFound, SeminarOver, Overtaken.
    """

    access = staff("editor")

    slug: str
    reason: LongText = ""
