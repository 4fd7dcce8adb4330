"""Password policy: length and a blocklist, no composition rules (NIST SP 800-63B-4, 3.1.1.2)."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable

from services.identity.contract.errors import WeakPassword
from services.identity.contract.types.enums import LONGEST_PASSWORD, SHORTEST_PASSWORD

MIN_PERSONAL_PART_LENGTH = 4
MIN_DISTINCT_CHARACTERS = 4
_WORDS = re.compile(r"[^\W\d_]+")


def validate_password(
    password: str, *, personal: Iterable[str], common: Callable[[str], bool]
) -> None:
    """Raise WeakPassword if the password is short, long, common or personal (the `why` fact).

    `personal` holds the user's name and email address. `common` tests against the blocklist.
    """
    if len(password) < SHORTEST_PASSWORD:
        raise WeakPassword(why="short", least=SHORTEST_PASSWORD)
    if len(password) > LONGEST_PASSWORD:
        raise WeakPassword(why="long", most=LONGEST_PASSWORD)
    if len(set(password.casefold())) < MIN_DISTINCT_CHARACTERS or common(password):
        raise WeakPassword(why="common")
    if _contains(password, personal):
        raise WeakPassword(why="personal")


def _contains(password: str, personal: Iterable[str]) -> bool:
    folded = password.casefold()
    return any(
        part in folded
        for text in personal
        for part in (text.casefold(), *_parts(text))
        if len(part) >= MIN_PERSONAL_PART_LENGTH
    )


def _parts(text: str) -> list[str]:
    """Split a name, or the local part of an email address, into words."""
    return _WORDS.findall(text.partition("@")[0].casefold())
