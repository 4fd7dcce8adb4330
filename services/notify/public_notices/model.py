"""The table of public notices."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import Index, Text, text
from sqlalchemy.orm import Mapped, mapped_column

from services.chassis.db.base import SortedId
from services.notify.contract.types.public_notices import PublicNoticeKind
from services.notify.directory.base import Base


class PublicNotice(Base):
    """What the public is told of its water (driftsmelding); a draft until `published_at`.

    Its words stay as they were published: what changes is told in another notice.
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
    """The first notice of the same matter; its own id when it is the first."""
    follows: Mapped[str | None]
    """The notice of the matter that was the last one when this was written."""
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
    """When it leaves the front page by itself."""
    followed_at: Mapped[datetime | None]
    """When another notice of the matter took its place."""
    incident: Mapped[str | None]
    """The one it tells of; notices of one matter have the same."""
    written_at: Mapped[datetime | None]
    """When its words were last changed."""
    created_at: Mapped[datetime]
