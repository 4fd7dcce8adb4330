"""Sessions that tests share: most of them only need somebody who is logged in."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from services.chassis import clock
from services.identity.domain.lifetimes import STEP_UP_WINDOW

_OPENED: dict[tuple[str, str], tuple[datetime, dict[str, str]]] = {}
"""Portal and e-mail -> when somebody logged in last, and the cookies of that session."""


def share(url: str, email: str, cookies: Mapping[str, str]) -> None:
    """Keep the session that these cookies open at the portal."""
    own = {name: value for name, value in cookies.items() if name.startswith("__Host-")}
    _OPENED[url, email] = clock.now(), own


def shared(url: str, email: str) -> dict[str, str]:
    """The cookies somebody logged in with a short while ago, so that nothing asks for a new proof.

    The session may have ended since.
    """
    opened_at, cookies = _OPENED.get((url, email), (clock.now(), {}))
    return dict(cookies) if clock.now() - opened_at < STEP_UP_WINDOW / 2 else {}
