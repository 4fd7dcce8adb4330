"""Requests for lists whose order can change between two pages."""

from __future__ import annotations

from typing import Self

from services.chassis.messages.wire import Message

COMPLETE = "~"
"""The first cursor of a complete reading, and the prefix of its later ones."""


class MovingList(Message):
    """A paged list whose sort key can change, so that a row can move to a page that was read."""

    cursor: str = ""

    @property
    def is_first_page(self) -> bool:
        """Whether the request begins a reading."""
        return self.cursor in ("", COMPLETE)

    def completely(self) -> Self:
        """Return the request whose last pages have the rows that changed during the reading.

        The API and downloads read in this way. A page in the browser shows only its own place.
        """
        return self.model_copy(update={"cursor": self.cursor or COMPLETE})
