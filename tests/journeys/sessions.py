"""A cache of login sessions, shared by the tests of a file that only need a logged-in user."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from services.chassis import clock
from services.identity.people.rules.lifetimes import STEP_UP_WINDOW

_OPENED: dict[tuple[str, str], tuple[datetime, dict[str, str]]] = {}
"""The time and cookies of the latest login, by portal URL and email address."""


def share(url: str, email: str, cookies: Mapping[str, str]) -> None:
    """Cache the session cookies for reuse."""
    own = {name: value for name, value in cookies.items() if name.startswith("__Host-")}
    _OPENED[url, email] = clock.now(), own


def shared(url: str, email: str) -> dict[str, str]:
    """Return cached cookies if they are recent enough to avoid step-up authentication.

    The session may have ended since they were cached.
    """
    opened_at, cookies = _OPENED.get((url, email), (clock.now(), {}))
    return dict(cookies) if clock.now() - opened_at < STEP_UP_WINDOW / 2 else {}


def clear() -> None:
    """Drop the cached sessions, after the portal's data has been reset."""
    _OPENED.clear()
