"""Parsing of case and order numbers typed by users."""

from __future__ import annotations

import re
from typing import Literal

_NUMBER = re.compile(r"(va|b)[- ]?(\d{4})[- ]?(\d{1,9})", re.IGNORECASE)


_OF_AN_EARLIER_SYSTEM = re.compile(r"(19|20)\d{2}[/-]\d{1,9}")
"""Case number format of earlier archive systems, such as `2019/1234`."""


def is_case_number(typed: str) -> bool:
    """Return whether the input is a complete portal or legacy case number."""
    return bool(full_number(typed) or _OF_AN_EARLIER_SYSTEM.fullmatch(typed.strip()))


def full_number(typed: str, series: Literal["VA", "B"] = "VA") -> str | None:
    """Normalise `va 2026 12` to `VA-2026-000012`; return None if it is not a complete number.

    Orders have the series `B`.
    """
    number = _NUMBER.fullmatch(typed.strip())
    if number is None or number[1].upper() != series:
        return None
    return f"{series}-{number[2]}-{int(number[3]):06}"
