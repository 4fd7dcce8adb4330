"""Tell the public of closures, boil-water notices and floods."""

from __future__ import annotations

from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import Command, Edit, Lines, Nothing, OneLine, Query
from services.chassis.norway import Instant, NoNationalId
from services.notify.contract.types.public_notices import (
    PublicNoticeKind,
    PublicNotices,
    PublicNoticeView,
    Shape,
    WhichNotices,
)

Area = Annotated[str, Field(min_length=2, max_length=200), NoNationalId, OneLine]
Note = Annotated[str, Field(max_length=600), NoNationalId, Lines]


class ListPublicNotices(Query[PublicNotices]):
    """Published ones (public); drafts for those who write them."""

    utility: str
    which: WhichNotices = "latest"
    cursor: str = Field(default="", max_length=64)
    limit: int = Field(default=20, ge=1, le=100)


class GetPublicNotice(Query[PublicNotices]):
    """Everything told of the matter a notice belongs to (public), or the draft itself.

    Refuses PublicNoticeNotFound.
    """

    utility: str
    notice_id: str


class WritePublicNotice(Edit[PublicNoticeView]):
    """Write a draft from the template of its kind, or write one anew.

    `seen` is the draft's `revision`. Refuses RoleMissing, PublicNoticeNotFound,
    PublicNoticeMisplaced, IncidentNotFound, Overtaken.
    """

    notice_id: str = ""
    """The draft to write anew; empty for a new one."""
    follows: str = ""
    """The published notice that this one follows up or puts right; a draft keeps its own."""
    correction: bool = False
    incident: str = Field(default="", max_length=20)
    """The incident that a new matter is about."""
    kind: PublicNoticeKind
    area: Area
    shapes: Annotated[list[Shape], Field(max_length=10)] = []
    starts_at: Instant | None = None
    ends_at: Instant | None = None
    note: dict[Literal["nb", "nn", "en"], Note] = {}


class PublishPublicNotice(Command[PublicNoticeView]):
    """Make a draft public as it was read.

    Refuses RoleMissing, PublicNoticeNotFound, PublicNoticeOvertaken, SecondPersonNeeded.
    """

    notice_id: str
    revision: int
    to_firms: bool = True
    """By e-mail to every approved firm as well."""


class DiscardPublicNotice(Command[Nothing]):
    """Throw a draft away. Refuses RoleMissing, PublicNoticeNotFound."""

    notice_id: str
