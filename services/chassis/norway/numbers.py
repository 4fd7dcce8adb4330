"""Parsing of numbers typed with Norwegian or English separators."""

from __future__ import annotations

import re
from decimal import Decimal, InvalidOperation

from services.chassis.text import clean_line

_AMBIGUOUS = re.compile(r"[+-]?[1-9][0-9]{0,2}\.[0-9]{3}")
_GROUPED_BY_POINTS = re.compile(r"[+-]?[1-9][0-9]{0,2}(?:\.[0-9]{3})+(?:,[0-9]+)?")
_GROUPED_BY_COMMAS = re.compile(r"[+-]?[1-9][0-9]{0,2}(?:,[0-9]{3})+\.[0-9]+")
_MINUS = str.maketrans("\N{MINUS SIGN}\N{EN DASH}", "--")


class AmbiguousNumber(ValueError):
    """A number such as `1.200`, which can mean either 1200 or 1.2."""


def parse_number(text: str) -> Decimal:
    """Parse a number with a decimal comma or point and optional thousands separators.

    Raises AmbiguousNumber, or ValueError for other invalid text. Neither includes the input.
    """
    bare = clean_line(text).replace(" ", "").translate(_MINUS)
    if _AMBIGUOUS.fullmatch(bare):
        raise AmbiguousNumber("the point may separate thousands or decimals")
    if _GROUPED_BY_POINTS.fullmatch(bare):
        bare = bare.replace(".", "")
    elif _GROUPED_BY_COMMAS.fullmatch(bare):
        bare = bare.replace(",", "")
    try:
        number = Decimal(bare.replace(",", "."))
    except InvalidOperation:
        raise ValueError("not a number") from None
    if not number.is_finite():
        raise ValueError("not a number")
    return number
