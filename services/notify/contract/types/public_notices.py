"""Types for public notices about the water supply (driftsmeldinger)."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import Message
from services.chassis.norway import Latitude, Longitude
from services.notify.contract.types.incidents import Colleague
from services.notify.contract.types.texts import Texts

PublicNoticeKind = Literal[
    "planned_closure",
    "acute_closure",
    "changed_time",
    "closure_cancelled",
    "water_back",
    "boil_water",
    "boil_water_lifted",
    "flood",
]
OutageKind = Literal["closure", "advisory", "flood"]
Extent = Literal["whole", "part"]
WhichNotices = Literal["holding", "latest", "published", "drafts"]
"""Notice filters: in effect now; the latest about each disruption; all published; drafts."""


class Corner(Message):
    """A vertex of an area's polygon, in degrees."""

    lat: Latitude
    lon: Longitude


MAX_CORNERS = 200
Shape = Annotated[list[Corner], Field(min_length=3, max_length=MAX_CORNERS)]


class NoticeDesk(Message):
    """The fields of a public notice that only its authors and releasers see."""

    revision: int
    version_token: str = ""
    """Required to publish, so that only reviewed content is published."""
    written_by: str
    released_by: str | None
    two_persons: bool
    """Whether the notice must be released by someone other than its last author."""
    needs_another: bool
    """Whether the caller wrote the notice and therefore needs a colleague to release it."""
    may_release_alone: bool = False
    """Whether the office decides alone, so that the author may release it with a reason."""
    may_be_followed: bool
    """Whether this is the latest notice about the disruption.

    If so, a follow-up or correction can be added.
    """
    follow_ups: list[PublicNoticeKind]
    """The kinds of notice that can follow this one."""
    may_release: list[Colleague] = []
    """The colleagues who were asked to release a draft that needs a second person."""
    order_id: str | None = None
    """The shut-off order that the notice follows."""
    subscribers: int | None = None
    """How many subscribers are in the area; only set for one draft, and for an order's notice."""
    minutes_to_send: int | None = None
    """About how long it takes to alert them."""
    is_overtaken: bool = False
    """Whether a draft can no longer be published, because a newer notice was."""
    sms: str = ""
    """The SMS of a draft, in bokmål."""
    to_firms: bool = True
    """Whether the earlier notices about the disruption were mailed to firms."""
    ended_parts: list[str] = []
    """The parts of the area where a notice in effect no longer applies."""


class PublicNoticeView(Message):
    """A public notice with its published wording."""

    notice_id: str
    matter: str
    """The id of the first notice about the same disruption; its own id if it is the first."""
    kind: PublicNoticeKind
    correction: bool
    """Whether this notice corrects the previous one."""
    area: str
    shapes: list[Shape]
    """The polygons of the area, if it was drawn. In a notice in effect, they, `area` and `title`
    leave out the parts that have ended.
    """
    starts_at: datetime | None
    ends_at: datetime | None
    title: Texts
    lead: Texts
    note: Texts
    """The author's additional text."""
    advice: Texts
    """Advice to the public, one item per line."""
    published_at: datetime | None
    holds: bool
    """Whether the notice is in effect: neither superseded nor expired."""
    is_partial: bool = False
    """Whether it ends only the part that `area` names. A new notice then repeats the rest."""
    desk: NoticeDesk | None = None


class PublicNotices(Message):
    """A page of public notices, newest first."""

    items: list[PublicNoticeView]
    next: str | None = None


class CurrentOutage(Message):
    """An outage or advisory that is in force now."""

    outage_id: str
    kind: OutageKind
    area: str
    since: datetime
    notice_id: str | None
    """None if residents have not been warned."""
    order_id: str | None
    incident: str | None


class CurrentOutages(Message):
    """The utility's outages and advisories, oldest first."""

    items: list[CurrentOutage]


class PendingSubscription(Message):
    """A subscription to an address that awaits confirmation."""

    subscription_id: str
