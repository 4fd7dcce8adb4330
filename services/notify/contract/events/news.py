"""News article events."""

from __future__ import annotations

from datetime import datetime
from typing import ClassVar

from services.chassis.messages import Event


class NewsPublished(Event):
    """A news article was published."""

    aggregate_kind: ClassVar[str] = "news"
    aggregate_field: ClassVar[str] = "slug"

    slug: str
    published_at: datetime


class NewsWithdrawn(Event):
    """A published news article was reverted to a draft."""

    aggregate_kind: ClassVar[str] = "news"
    aggregate_field: ClassVar[str] = "slug"

    slug: str
    published_at: datetime
    """When the article had been published."""
