"""Types for wall displays, which show the duty centre's board without a login."""

from __future__ import annotations

from datetime import datetime

from services.chassis.messages import Message


class ScreenView(Message):
    """A wall display without its secret."""

    screen_id: str
    name: str
    """The display's name, typically its location."""
    made_at: datetime
    seen_at: datetime | None
    """When the display last fetched the board, accurate to an hour."""


class Screens(Message):
    """A utility's wall displays, ordered by name."""

    items: list[ScreenView]


class NewScreen(ScreenView):
    """A newly created wall display. `secret` is returned only this once."""

    secret: str


class ScreenReader(Message):
    """An authenticated wall display. `token` is a service token, which never leaves the gateway."""

    token: str
