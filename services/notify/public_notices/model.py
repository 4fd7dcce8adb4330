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
