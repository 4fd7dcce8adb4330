"""Password policy: length and a blocklist, no composition rules (NIST SP 800-63B-4, 3.1.1.2)."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable

from services.identity.contract.errors import WeakPassword
from services.identity.contract.types.enums import LONGEST_PASSWORD, SHORTEST_PASSWORD

SHORTEST_PERSONAL_PART = 4
FEWEST_DIFFERENT = 4
_WORDS = re.compile(r"[^\W\d_]+")


def ensure_good(password: str, *, personal: Iterable[str], common: Callable[[str], bool]) -> None:
    """Raise WeakPassword, with `why` set to short, long, common or personal, if the policy is not
    met.

    `personal` holds the user's name and email address. `common` tests against the blocklist.
    """
    if len(password) < SHORTEST_PASSWORD:
        raise WeakPassword(why="short", least=SHORTEST_PASSWORD)
    if len(password) > LONGEST_PASSWORD:
        raise WeakPassword(why="long", most=LONGEST_PASSWORD)
    if len(set(password.casefold())) < FEWEST_DIFFERENT or common(password):
        raise WeakPassword(why="common")
    if _contains(password, personal):
        raise WeakPassword(why="personal")


def _contains(password: str, personal: Iterable[str]) -> bool:
    spoken = password.casefold()
    return any(
        part in spoken
        for text in personal
        for part in (text.casefold(), *_parts(text))
        if len(part) >= SHORTEST_PERSONAL_PART
    )


def _parts(text: str) -> list[str]:
    """Split a name, or the local part of an email address, into words."""
    return _WORDS.findall(text.partition("@")[0].casefold())
