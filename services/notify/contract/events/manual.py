"""User manual events."""

from __future__ import annotations

from typing import ClassVar

from services.chassis.messages import Event


class ManualChanged(Event):
    """A utility rewrote a manual chapter or reverted it to the built-in text."""

    aggregate_kind: ClassVar[str] = "manual"
    aggregate_field: ClassVar[str] = "slug"

    slug: str
    number: int
    """The chapter's version number."""
    dropped: bool
