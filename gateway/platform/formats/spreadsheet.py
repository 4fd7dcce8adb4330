"""CSV output that Norwegian Excel opens directly: BOM, semicolons and CRLF."""

from __future__ import annotations

import csv
import io
from collections.abc import Iterable
from datetime import datetime

from services.chassis.clock import OSLO

MEDIA_TYPE = "text/csv"
BOM = "\ufeff"
_FORMULA_PREFIXES = ("=", "+", "-", "@", "\t", "\r", "\n", "＝", "＋", "－", "＠")
"""Prefixes that spreadsheets treat as a formula, including full-width forms (OWASP CSV
injection).
"""


def escape_formula(text: str) -> str:
    """Prevent CSV injection by prefixing an apostrophe to a cell that looks like a formula."""
    return f"'{text}" if text.lstrip(" ").startswith(_FORMULA_PREFIXES) else text


def local(instant: datetime | None) -> str:
    """Format a timestamp for a spreadsheet, in Norwegian time; empty for None."""
    return instant.astimezone(OSLO).strftime("%Y-%m-%d %H:%M") if instant else ""


def lines(rows: Iterable[list[str]]) -> str:
    """Render rows as CSV text, with formulas escaped."""
    content = io.StringIO()
    writer = csv.writer(content, delimiter=";", lineterminator="\r\n")
    writer.writerows([escape_formula(cell) for cell in row] for row in rows)
    return content.getvalue()
