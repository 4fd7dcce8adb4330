"""Tables of the change feed.

They name the case in `subject_id`, because disposal deletes every row with a `case_id`, which would
leave gaps in the feeds.
"""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import BigInteger, Identity, Index, Text
from sqlalchemy.orm import Mapped, mapped_column

from services.cases.contract.types.enums import Status
from services.cases.contract.types.feed import ChangeType
from services.cases.model.base import Base


class _ChangeColumns:
    id: Mapped[str]
    type: Mapped[ChangeType] = mapped_column(Text)
    at: Mapped[datetime]
    subject_id: Mapped[str]
    case_number: Mapped[str | None]
    case_type: Mapped[str]
    revision: Mapped[int]
    status: Mapped[Status] = mapped_column(Text)
    own_reference: Mapped[str]
    order_id: Mapped[str | None]
    has_as_built: Mapped[bool] = mapped_column(default=False, server_default="false")


class PendingChange(_ChangeColumns, Base):
    """A change that is committed with its case, and is not yet in the feeds."""

    __tablename__ = "pending_change"

    serial: Mapped[int] = mapped_column(BigInteger, Identity(), primary_key=True)
    """Drawn while the case is locked, so it orders the changes of one case."""
    utility: Mapped[str]
    applicant: Mapped[str]
    readers: Mapped[list[Any]]


class FeedItem(_ChangeColumns, Base):
    """A change in one reader's feed."""

    __tablename__ = "feed_item"
    __table_args__ = (
        Index("ix_feed_item_added_at", "added_at"),
        Index("ix_feed_item_subject_id", "subject_id"),
    )

    utility: Mapped[str] = mapped_column(primary_key=True)
    reader: Mapped[str] = mapped_column(primary_key=True)
    sequence: Mapped[int] = mapped_column(BigInteger, primary_key=True)
    added_at: Mapped[datetime]


class Feed(Base):
    """The two ends of a reader's feed: its newest item and its newest purged item."""

    __tablename__ = "feed"

    utility: Mapped[str] = mapped_column(primary_key=True)
    reader: Mapped[str] = mapped_column(primary_key=True)
    last: Mapped[int] = mapped_column(BigInteger)
    last_id: Mapped[str]
    purged: Mapped[int] = mapped_column(BigInteger)
    purged_id: Mapped[str]
