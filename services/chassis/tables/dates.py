"""Parse the dates of an import file. Numeric dates are day first, unless the year comes first."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from datetime import date, datetime, timedelta

from services.chassis.clock import OSLO

EARLIEST = date(1900, 1, 1)
"""Dates before this are treated as typos."""
MAX_LENGTH = 60
PIVOT = 69
"""Two-digit years from this value upwards are in the 1900s, as in POSIX."""
MONTHS = {
    name: number
    for names in (
        "januar februar mars april mai juni juli august september oktober november desember",
        "january february march april may june july august september october november december",
    )
    for number, month in enumerate(names.split(), start=1)
    for name in (month, month[:3], month[:4])
}
_WEEKDAY = re.compile(r"^(?:man|tirs|tys|ons|tors|fre|lør|laur|søn|sun)dag,? (?:den )?")
_TIME = r"(?:,? ?(?:t|kl\.? ?| )\d{1,2}[:.]\d\d[\d:.,]{0,14}(?P<half> ?[ap]m)?)?\.?"
_GAP = r"[-./, ]{1,3}"
_DAY, _MONTH, _YEAR = r"(?P<day>\d{1,2})", r"(?P<month>\d{1,2})", r"(?P<year>\d{4}|\d\d)"
_NAME = f"(?P<month>{'|'.join(MONTHS)})"
_DAY_FIRST = re.compile(_DAY + _GAP + _MONTH + _GAP + _YEAR + _TIME)
_FORMATS = (
    _DAY_FIRST,
    re.compile(r"(?P<year>\d{4})" + _GAP + _MONTH + _GAP + _DAY + _TIME),
    re.compile(_DAY + r"[-./ ]{0,2}" + _NAME + _GAP + _YEAR + _TIME),
    re.compile(_NAME + _GAP + _DAY + _GAP + r"(?P<year>\d{4})" + _TIME),
    re.compile(r"(?P<year>(?:19|20)\d\d)(?P<month>\d\d)(?P<day>\d\d)" + _TIME),
    re.compile(r"(?P<day>\d\d)(?P<month>\d\d)(?P<year>(?:19|20)\d\d)" + _TIME),
)
_DECEMBER = 12
_LIMIT = r"(?:0?1[-./]0?[12]|3[01][-./]12|12[-./]3[01])"
_NO_YEAR = r"(?:000[01]|1753|1800|1899|1900|1901|2099|2100|2199|2999|3000|4712|9999)"
_STAND_IN = re.compile(
    rf"(?:{_LIMIT}[-./]?{_NO_YEAR}|{_NO_YEAR}[-./]?(?:{_LIMIT}|0101|1231)|0{{1,2}}[-./]0?[01][-./]1900"
    rf"|0?1[-./]0?1[-./]1970|1970-01-01|[9./-]{{6,10}}|[0:./ \N{{EN DASH}}-]+){_TIME}"
    r"|nei|no|n|false|usann|null|none|n/a|#n/a|ingen|ukjent"
)
"""The first and last dates of databases and spreadsheets, zeros, and words for nothing."""


def read_date(written: str) -> date | None:
    """Return the date in Norway, ignoring the time of day; None if the text is not a date."""
    return next((day for day in _candidate_dates(written[:MAX_LENGTH]) if day >= EARLIEST), None)


def _candidate_dates(written: str) -> Iterator[date]:
    with suppress(ValueError, OverflowError):
        instant = datetime.fromisoformat(written)
        if instant.tzinfo:
            yield instant.astimezone(OSLO).date()
    text = _WEEKDAY.sub("", written.lower())
    for pattern in _FORMATS:
        found = pattern.fullmatch(text)
        if found is None or (pattern is _DAY_FIRST and found["half"]):  # AM/PM suggests month first
            continue
        year = int(found["year"])
        if len(found["year"]) == len("yy"):
            year += 1900 if year >= PIVOT else 2000
        with suppress(ValueError):
            yield date(year, MONTHS.get(found["month"]) or int(found["month"]), int(found["day"]))


def read_serial(written: str) -> date | None:
    """Return a spreadsheet's date from 1982 to 2036, from a cell without a date format."""
    is_serial = re.fullmatch(r"[34]\d{4}(?:[.,]\d{1,15})?", written)
    return date(1899, 12, 30) + timedelta(days=int(written[:5])) if is_serial else None


def is_stand_in(written: str) -> bool:
    """Return whether a date cell is a placeholder, such as `31.12.9999`, `00.00.0000` or `Nei`."""
    return bool(_STAND_IN.fullmatch(written[:MAX_LENGTH].lower()))


def find_month_first(dates: Iterable[tuple[int, str]]) -> tuple[int, str] | None:
    """Return the line and text of a month-first date such as 3/25/2024, unless another date in the
    file can only be day first.

    In a month-first file, 3/1/2024 would silently be read as 3 January.
    """
    month_first = None
    for line, written in dates:
        found = _DAY_FIRST.fullmatch(written[:MAX_LENGTH].lower())
        if found is None or "." in written[: found.start("year")]:
            continue
        if int(found["day"]) > _DECEMBER:
            return None
        if int(found["month"]) > _DECEMBER:
            month_first = month_first or (line, written)
    return month_first
