"""Postal addresses, which keep the lines that were typed."""

from __future__ import annotations

import re
from typing import Annotated

from pydantic import AfterValidator, Field
from pydantic_core import PydanticCustomError

from services.chassis.messages import Lines
from services.chassis.text import clean_line

MAX_LINES = 4
"""With the name, this is what the window of an envelope has room for."""
_BEFORE_POSTCODE = re.compile(r",\s*(?=\d{4} \D[^,]*$)")


def postal_lines(address: str) -> list[str]:
    """Return an address's lines. One on a single line is broken before its Norwegian postcode."""
    lines = address.splitlines()
    return _BEFORE_POSTCODE.split(address) if len(lines) == 1 else lines


def _in_lines(text: str) -> str:
    lines = [line for line in map(clean_line, text.splitlines()) if line]
    if not 0 < len(lines) <= MAX_LINES:
        raise PydanticCustomError("postal_lines", "A postal address has one to four lines")
    return "\n".join(lines)


PostalAddress = Annotated[
    str,
    Field(min_length=2, max_length=200, examples=["Storgata 1\n5003 Bergen"]),
    Lines,
    AfterValidator(_in_lines),
]
"""A postal address without the recipient's name."""
