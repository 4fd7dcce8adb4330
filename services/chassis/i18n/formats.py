"""Locale-aware formatting of dates, times and numbers; times are shown in Oslo time."""

from __future__ import annotations

from datetime import UTC, date, datetime, timedelta
from decimal import Decimal
from functools import lru_cache
from typing import Literal

from babel import Locale
from babel.dates import format_date, format_skeleton, format_time, format_timedelta
from babel.numbers import format_decimal

from services.chassis import clock
from services.chassis.clock import OSLO
from services.chassis.i18n.language import Language

DateStyle = Literal["short", "long", "full"]
"""Date styles, in order: `17.05.2023`, `17. mai 2023`, `onsdag 17. mai 2023`."""

_LOCALES: dict[Language, Locale] = {
    "nb": Locale("nb", "NO"),
    "nn": Locale("nn", "NO"),
    "en": Locale("en", "GB"),
}
_AT: dict[Language, str] = {"nb": "kl.", "nn": "kl.", "en": "at"}
_TO_AND_WITH: dict[Language, str] = {
    "nb": "til og med",
    "nn": "til og med",
    "en": "up to and including",
}
_BEFORE: dict[Language, str] = {"nb": "innen", "nn": "innan", "en": "by"}
_INSTANT = timedelta(microseconds=1)


def show_date(day: date | datetime, language: Language = "nb", style: DateStyle = "long") -> str:
    """Format a date, or a datetime's date in Oslo. Raises ValueError for a naive datetime."""
    local = _local(day).date() if isinstance(day, datetime) else day
    return _format_day(local, language, style)


@lru_cache(maxsize=4096)
def _format_day(day: date, language: Language, style: DateStyle) -> str:
    """Cached, because a list formats several dates a row and Babel is slow."""
    return str(format_date(day, style, locale=_LOCALES[language]))


def show_weekday(day: date | datetime, language: Language = "nb") -> str:
    """Format a date as `tir. 22. des.`, in Oslo time. Raises ValueError for a naive datetime."""
    local = _local(day).date() if isinstance(day, datetime) else day
    return str(format_skeleton("MMMEd", local, locale=_LOCALES[language]))


def show_time(instant: datetime, language: Language = "nb") -> str:
    """Format the time of day in Oslo as `10:00`. Raises ValueError for a naive datetime."""
    return str(format_time(_local(instant), "short", tzinfo=OSLO, locale=_LOCALES[language]))


def show_datetime(instant: datetime, language: Language = "nb", style: DateStyle = "long") -> str:
    """Format as `17. mai 2023 kl. 10:00`, in Oslo time. Raises ValueError for a naive datetime."""
    day = show_date(instant, language, style)
    return f"{day} {_AT[language]} {show_time(instant, language)}"


def show_start(instant: datetime, language: Language = "nb", now: datetime | None = None) -> str:
    """Format a start time as `13. mars`, omitting the current year and a time of midnight.

    Raises ValueError for a naive datetime.
    """
    local, today = _local(instant), _local(now or clock.now())
    day = show_date(instant, language)
    if local.year == today.year:
        day = day.removesuffix(f" {local.year}")
    begins_with_day = local.hour == local.minute == local.second == 0
    return day if begins_with_day else f"{day} {_AT[language]} {show_time(instant, language)}"


def show_deadline(instant: datetime, language: Language = "nb", style: DateStyle = "long") -> str:
    """Format an exclusive deadline in everyday language.

    A deadline at midnight shows the last day included (`til og med 3. mars 2023` for midnight
    before the 4th). Any other shows the time (`innen 3. mars 2023 kl. 10:00`). Raises ValueError
    for a naive datetime.
    """
    local = _local(instant)
    if local.hour == local.minute == local.second == local.microsecond == 0:
        return f"{_TO_AND_WITH[language]} {show_date(last_day(instant), language, style)}"
    return f"{_BEFORE[language]} {show_datetime(instant, language, style)}"


def last_day(instant: datetime) -> date:
    """Return the last day, in Oslo time, that an exclusive deadline includes."""
    return _local(instant - _INSTANT).date()


def show_number(
    number: int | float | Decimal, language: Language = "nb", decimals: int | None = None
) -> str:
    """Format as `1 234,5` in Norwegian or `1,234.5` in English; round only to `decimals`."""
    pattern = None if decimals is None else f"#,##0.{'0' * decimals}".rstrip(".")
    return str(
        format_decimal(
            number, pattern, locale=_LOCALES[language], decimal_quantization=decimals is not None
        )
    )


def show_relative(instant: datetime, language: Language = "nb", now: datetime | None = None) -> str:
    """Format relative to now: `for 3 timer siden`. Raises ValueError for a naive datetime."""
    delta = _local(instant).astimezone(UTC) - _local(now or clock.now()).astimezone(UTC)
    return str(format_timedelta(delta, add_direction=True, locale=_LOCALES[language]))


def _local(instant: datetime) -> datetime:
    if instant.tzinfo is None:
        raise ValueError("the datetime must have a time zone")
    return instant.astimezone(OSLO)
