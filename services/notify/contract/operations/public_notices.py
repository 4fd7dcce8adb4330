"""Requests for public notices: water shut-offs, boil-water notices and floods."""

from __future__ import annotations

from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import (
    PUBLIC,
    Command,
    Lines,
    Nothing,
    OneLine,
    Partial,
    Query,
    Versioned,
    staff,
)
from services.chassis.norway import Instant, NoNationalId
from services.notify.contract.roles import NOTICE_AUTHORS
from services.notify.contract.types.public_notices import (
    Corner,
    CurrentOutages,
    Extent,
    PublicNoticeKind,
    PublicNotices,
    PublicNoticeView,
    Shape,
    WhichNotices,
)

Area = Annotated[str, Field(min_length=2, max_length=200), NoNationalId, OneLine]
Note = Annotated[str, Field(max_length=600), NoNationalId, Lines]


class ListPublicNotices(Query[PublicNotices]):
    """List published notices (public), or drafts (staff who write notices)."""

    access = PUBLIC

    utility: str
    which: WhichNotices = "latest"
    cursor: str = Field(default="", max_length=64)
    limit: int = Field(default=20, ge=1, le=100)


class GetPublicNotice(Query[PublicNotices]):
    """Get all published notices about the same disruption as this one (public), or a single draft.

    Raises PublicNoticeNotFound.
    """

    access = PUBLIC

    utility: str
    notice_id: str


class WritePublicNotice(Command[PublicNoticeView], Versioned, Partial):
    """Create or update a draft notice from the template of its kind.

    Raises PublicNoticeNotFound, PublicNoticeMisplaced, IncidentNotFound.
    """

    access = staff(*NOTICE_AUTHORS)

    notice_id: str = ""
    """The draft to update; empty for a new draft."""
    follows: str = ""
    """The published notice that this one follows up or corrects; ignored for an existing draft."""
    correction: bool = False
    """A correction retains the shapes, times and note that it omits."""
    incident: str = Field(default="", max_length=20)
    """The incident that the notice is about, when it is not a follow-up to another notice."""
    kind: PublicNoticeKind
    area: Area
    shapes: Annotated[list[Shape], Field(max_length=100)] = []
    extent: Extent | None = None
    """Whether an ending is for the `whole` area, or for the `part` in `area` and `shapes`.

    By default it is for a part if `shapes` leave out some of the area. In any other follow-up,
    `whole` undoes the earlier endings of parts.
    """
    starts_at: Instant | None = None
    ends_at: Instant | None = None
    note: dict[Literal["nb", "nn", "en"], Note] = {}

    @property
    def needs_version(self) -> bool:
        return bool(self.notice_id)


class DraftIncidentNotice(Command[PublicNoticeView]):
    """Get the draft that says that an incident's water is off, or create one around its reports.

    If reports were merged in after the notice was published, the draft extends it to them. If the
    notice covers them already, the reply is that notice.

    Raises IncidentNotFound, and PublicNoticeOvertaken unless its water is off.
    """

    access = staff(*NOTICE_AUTHORS)
    cannot_conflict = "Repeating it returns the same draft."
    already_done = "The incident already has a draft, which the reply returns."

    reference: str
    positions: dict[Annotated[str, Field(max_length=20), OneLine], Corner] = {}
    """Where the reports in the incident's `unlocated` are, by reference."""


class ListOutages(Query[CurrentOutages]):
    """List the outages and advisories that are in force, also those without a notice."""

    access = staff(*NOTICE_AUTHORS)


class PublishPublicNotice(Command[PublicNoticeView], Versioned):
    """Publish a draft notice.

    Raises PublicNoticeNotFound, PublicNoticeOvertaken, SecondPersonNeeded.
    """

    access = staff(*NOTICE_AUTHORS)

    notice_id: str
    to_firms: bool = True
    """Whether to also e-mail the notice to every approved firm."""
    alone_because: Annotated[str, Field(max_length=500), OneLine] = ""
    """Why the author releases an advisory alone, in an office that decides alone. It is logged."""


class DiscardPublicNotice(Command[Nothing], Versioned):
    """Delete a draft notice. Raises PublicNoticeNotFound."""

    access = staff(*NOTICE_AUTHORS)

    notice_id: str


class GetOrderNotice(Query[PublicNotices]):
    """Get a shut-off order's draft or latest notice; empty if it has none."""

    access = staff(*NOTICE_AUTHORS)

    order_id: str = Field(max_length=100)
