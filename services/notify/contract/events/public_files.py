"""Events for the files of published pages."""

from __future__ import annotations

from datetime import datetime
from typing import ClassVar

from services.chassis.messages import Event


class PublicFilesChanged(Event):
    """A page's files or its visibility changed. Carries the complete current state."""

    aggregate_kind: ClassVar[str] = "public_files"
    aggregate_field: ClassVar[str] = "shown_on"

    shown_on: str
    document_ids: list[str]
    """All documents that are now on the page."""
    removed: list[str] = []
    public_since: datetime | None
    """When the page became public; None while only editors can read it."""
