"""Lines of a file that Norwegian Excel opens as it is: BOM, semicolons, CRLF."""

from __future__ import annotations

import csv
import io
from collections.abc import Iterable
from datetime import datetime

from services.chassis.clock import OSLO

MEDIA_TYPE = "text/csv"
BOM = "\ufeff"
_RUN = ("=", "+", "-", "@", "\t", "\r", "\n", "＝", "＋", "－", "＠")
"""Beginnings a spreadsheet takes for a formula, wide forms too (OWASP, CSV injection)."""


def harmless(text: str) -> str:
    """The text so that no spreadsheet runs it: an apostrophe before what looks like a formula."""
    return f"'{text}" if text.lstrip(" ").startswith(_RUN) else text


def local(instant: datetime | None) -> str:
    """As a spreadsheet understands it, in Norwegian time."""
    return instant.astimezone(OSLO).strftime("%Y-%m-%d %H:%M") if instant else ""


def lines(rows: Iterable[list[str]]) -> str:
    """A line a row."""
    content = io.StringIO()
    writer = csv.writer(content, delimiter=";", lineterminator="\r\n")
    writer.writerows([harmless(cell) for cell in row] for row in rows)
    return content.getvalue()
