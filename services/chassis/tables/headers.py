"""The words and the period in a column's header."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Mapping, Sequence
from datetime import date, timedelta
from functools import lru_cache

from services.chassis.tables.dates import MONTHS, read_date

_FOLD = str.maketrans({"ø": "o", "å": "a", "æ": "ae"})
_MONTH_NAME = re.compile(rf"\b({'|'.join(MONTHS)})(?=[-. ]{{0,2}}\d\d)", re.IGNORECASE)
_PERIOD = re.compile(r"\d[\d./_-]*\d")
_MIN_PART = 5
"""Shorter words, such as `dato`, end too many headers to say anything about them."""


def folded(text: str) -> str:
    """Reduce text to lower-case letters, folding æ, ø, å: `Gårdsnummer` -> `gardsnummer`."""
    plain = unicodedata.normalize("NFKC", text).casefold().translate(_FOLD)
    return "".join(letter for letter in plain if letter.isalpha())


def word_of(words: Mapping[str, Sequence[str]], written: str) -> str:
    """Return the key in `words` that lists the text as a spelling, or an empty string.

    The text is first reduced to lower-case letters with `folded`.
    """
    plain = folded(written)
    return next((name for name, known in words.items() if plain in known), "")


@lru_cache(maxsize=1024)
def name_of(header: str) -> str:
    """Return the folded header without its period: `Stand juni 2026` -> `stand`."""
    return folded(_MONTH_NAME.sub("", header))


def resembles(header: str, words: Sequence[str]) -> bool:
    """Return whether the header or a word in it ends with one of the words: `Fakturaadresse`."""
    endings = tuple(word for word in words if len(word) >= _MIN_PART)
    return any(name_of(x).endswith(endings) for x in (header, *re.split(r"[\s_(/]", header)))


@lru_cache(maxsize=1024)
def end_of_period(header: str) -> date | None:
    """Return the last day of the date, month or year in a header."""
    if named := _MONTH_NAME.search(header):
        header = f"{MONTHS[named[1].lower()]}.{header[named.end() :].lstrip('-. ')}"
    period = _PERIOD.search(header)
    if period is None:
        return None
    if day := read_date(period[0].replace("_", "-")):
        return day
    *_, month, year = ["12", *re.findall(r"\d+", period[0])]
    if len(month) > len(year) and read_date(f"1.{year}.{month}"):
        month, year = year, month
    first = read_date(f"1.{month}.{year}") or read_date(f"1.12.{year}")  # or a span, `2025/2026`
    if first is None or first.year == date.max.year:
        return None
    return (first + timedelta(days=31)).replace(day=1) - timedelta(days=1)


def is_earlier(header: str, than: str) -> bool:
    """Return whether two headers differ only in their period, and the first is the earlier."""
    own, its = end_of_period(header), end_of_period(than)
    return bool(own and its and own < its) and name_of(header) == name_of(than)
