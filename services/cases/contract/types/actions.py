"""The actions available to a user, as shown in every page and API client."""

from __future__ import annotations

from services.chassis.messages import Message


class ActionView(Message):
    """A lifecycle action and whether it is currently allowed, according to the guard that enforces
    it.
    """

    name: str
    enabled: bool
    reason: str | None = None
    """Code of the guard that blocks the action; each code has a translated message."""
