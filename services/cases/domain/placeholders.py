"""Placeholders in standard texts. They are replaced in one pass and never evaluated."""

from __future__ import annotations

import re
from collections.abc import Callable

_PLACEHOLDER = re.compile(r"\{([^{}]*)\}")


def names_in(text: str) -> list[str]:
    """Return the distinct placeholder names of a text, in order of appearance."""
    return list(dict.fromkeys(_PLACEHOLDER.findall(text)))


def substitute(text: str, value_of: Callable[[str], str]) -> str:
    """Replace each placeholder. Braces inside a value are left as they are."""
    return _PLACEHOLDER.sub(lambda found: value_of(found[1]), text)
