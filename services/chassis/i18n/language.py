"""The supported languages and `Accept-Language` negotiation."""

from __future__ import annotations

import math
from typing import Literal, cast, get_args

Language = Literal["nb", "nn", "en"]
"""A supported language: bokmål (the default), nynorsk or English."""

LANGUAGES: tuple[Language, ...] = get_args(Language)

_LONGEST_HEADER = 1000
_KNOWN: dict[str, Language] = {"nb": "nb", "no": "nb", "nn": "nn", "en": "en"}


def is_language(text: str) -> bool:
    """Return whether the text is exactly `nb`, `nn` or `en`."""
    return text in LANGUAGES


def as_language(text: str, default: Language = "nb") -> Language:
    """Return the code if it is supported, else `default`; for stored preferences and `maalform`."""
    return cast(Language, text) if is_language(text) else default


def negotiate(accept_language: str | None, default: Language = "nb") -> Language:
    """Return the best language for an `Accept-Language` header (RFC 9110, 12.5.4).

    `no` means bokmål and `*` the default. Unknown languages and malformed parts are ignored.
    """
    best: Language = default
    best_weight = 0.0
    for part in (accept_language or "")[:_LONGEST_HEADER].split(","):
        tag, _, parameters = part.strip().partition(";")
        primary = tag.strip().lower().partition("-")[0]
        language = default if primary == "*" else _KNOWN.get(primary)
        weight = _weight(parameters)
        if language is not None and weight > best_weight:
            best, best_weight = language, weight
    return best


def _weight(parameters: str) -> float:
    name, _, value = parameters.strip().partition("=")
    if not name:
        return 1.0
    try:
        weight = float(value)
    except ValueError:
        return 0.0
    return weight if name.strip().lower() == "q" and math.isfinite(weight) else 0.0
