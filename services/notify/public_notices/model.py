"""Tables of public notices, and their subscribers."""

from __future__ import annotations

from datetime import datetime
from typing import Any, Literal

from sqlalchemy import BigInteger, Double, ForeignKey, Index, Text, text
from sqlalchemy.orm import Mapped, mapped_column

from services.chassis.db.base import SortedId
from services.notify.contract.types.public_notices import Extent, PublicNoticeKind
from services.notify.directory.base import Base

AlertChannel = Literal["sms", "email"]


class PublicNotice(Base):
    """A public notice about the water supply (driftsmelding); a draft until `published_at`.

    A published notice is immutable: changes are announced in a follow-up notice.
    """

    __tablename__ = "public_notice"
    __table_args__ = (
        Index("ix_public_notice_list", "utility", "published_at"),
        Index("ix_public_notice_matter", "matter"),
        Index(
            "ix_public_notice_incident",
            "incident",
            postgresql_where=text("incident IS NOT NULL"),
        ),
    )

    notice_id: Mapped[SortedId] = mapped_column(primary_key=True)
    utility: Mapped[str]
    matter: Mapped[str]
    """The id of the first notice about the same disruption; its own id if it is the first."""
    follows: Mapped[str | None]
    """The notice that this one follows up or corrects."""
    kind: Mapped[PublicNoticeKind] = mapped_column(Text)
    correction: Mapped[bool]
    area: Mapped[str]
    shapes: Mapped[list[Any]]
    starts_at: Mapped[datetime | None]
    ends_at: Mapped[datetime | None]
    title: Mapped[dict[str, Any]]
    lead: Mapped[dict[str, Any]]
    note: Mapped[dict[str, Any]]
    advice: Mapped[dict[str, Any]]
    revision: Mapped[int]
    written_by: Mapped[str]
    writer_id: Mapped[str]
    released_by: Mapped[str | None]
    published_at: Mapped[datetime | None]
    shown_until: Mapped[datetime | None]
    """When the notice expires from the front page."""
    followed_at: Mapped[datetime | None]
    """When a later notice about the same disruption superseded this one."""
    incident: Mapped[str | None]
    """The related incident, shared by the first notice and all its follow-ups."""
    written_at: Mapped[datetime | None]
    """When the notice's text was last edited."""
    created_at: Mapped[datetime]
    order_id: Mapped[str | None]
    """The shut-off order that the first notice was drafted from."""
    outage_id: Mapped[str | None]
    """Set when it is published, unless it was drafted from an outage."""
    extent: Mapped[Extent | None] = mapped_column(Text)
    postponed: Mapped[bool] = mapped_column(default=False, server_default="false")
    """Whether a cancellation says that a new time will follow."""

    @property
    def is_partial(self) -> bool:
        return self.extent == "part"


class AlertRun(Base):
    """The alerting of a notice's subscribers on one channel. It is deleted when all have been."""

    __tablename__ = "alert_run"

    notice_id: Mapped[SortedId] = mapped_column(
        ForeignKey("public_notice.notice_id", ondelete="CASCADE"), primary_key=True
    )
    channel: Mapped[AlertChannel] = mapped_column(Text, primary_key=True)
    utility: Mapped[str]
    due_at: Mapped[datetime]
    after: Mapped[str] = mapped_column(default="")
    """The id of the last subscription that was processed."""
    batches: Mapped[int] = mapped_column(default=0)


class Subscription(Base):
    """A resident's subscription to the notices about one address."""

    __tablename__ = "address_subscription"
    __table_args__ = (
        Index("ix_address_subscription_position", "utility", "lat"),
        Index("ix_address_subscription_recipient", "recipient_key"),
    )

    subscription_id: Mapped[SortedId] = mapped_column(primary_key=True)
    utility: Mapped[str]
    recipient_key: Mapped[str]
    """A keyed hash of the utility and the recipient, shared by the recipient's subscriptions."""
    mobile: Mapped[str]
    email: Mapped[str]
    """Exactly one of `mobile` and `email` is not empty."""
    language: Mapped[str]
    address: Mapped[str]
    lat: Mapped[float] = mapped_column(Double)
    lon: Mapped[float] = mapped_column(Double)
    code_hash: Mapped[str]
    wrong_codes: Mapped[int]
    asked_at: Mapped[datetime]
    confirmed_at: Mapped[datetime | None]
    last_sent: Mapped[dict[str, Any]] = mapped_column(default=dict, server_default="{}")
    """By outage id, what the address was last sent; see `alert_texts.Alert.mark`."""


class Office(Base):
    """Whether a utility lets one person decide, from the events of cases."""

    __tablename__ = "office"

    utility: Mapped[str] = mapped_column(primary_key=True)
    revision: Mapped[int] = mapped_column(BigInteger)
    decides_alone: Mapped[bool]
