"""Parses what people type in an address field: a street address or a cadastral number.

Kartverket matches whole words or prefixes. It expands no abbreviations, indexes `7A` as one word
and reads `/` as a space, so the text is normalised here.
"""

from __future__ import annotations

import re
import unicodedata
from dataclasses import dataclass, replace

from services.chassis.norway.streets import street_stem

_LABEL = re.compile(
    r"(?<![^\W\d])(?:(?:gb|[gbfsk]\.? ?|(?:g[aå]rds|bruks|feste|seksjons|kommune|matrikkel) ?)"
    r"(?:nr|nummer)|matrikkel|g[aå]rds- og)(?![^\W\d])[.:/ ]{0,4}"
)
"""A label of a cadastral number or of one of its parts: `gbnr.`, `gnr/`, `bruksnummer:`."""
_PARTS = {"k": "kommunenr", "g": "gnr", "b": "bnr", "f": "fnr", "s": "snr"}
_LABELLED = re.compile(rf"({_LABEL.pattern})(\d{{1,5}})(?!\d| ?[-/] ?\d)")
_CADASTRAL = re.compile(
    r"(?:[^\d,]{1,60}, ?)?"  # a farm's name, as in "Brønnsgården, 305/1"
    r"(?:(?P<kommunenr>\d{4})(?: ?- ?| |/(?=\d{1,5}/)))?"
    r"(?P<gnr>\d{1,5}) ?/ ?(?P<bnr>\d{1,5})(?:/(?P<fnr>\d{1,5}))?(?:/(?P<snr>\d{1,5}))?[/.]?"
    r"(?:,? [^\d]{1,60})?"  # a municipality's name
)
_EXTRA_WORDS = re.compile(
    r"[, ](?:norge|noreg|norway|kommune)\b(?! ?\d)|\b(?:(?:hus)?nr|nummer)(?=[.: ]{0,2}\d)"
    r"|\bno?-(?=\d{4})|\b\d{1,2}\. ?(?:etg|etasje)\b"
    r"|\b(?:leil|leilighet|oppg|oppgang)[. ]{1,2}\w{1,5}\b|\([^()]{0,60}\)"
)
"""The country, `nr.`, a floor, an entrance or a remark, none of which the register has."""
_MORE_HOUSES = re.compile(r"(\d ?[a-z]?) ?(?:[-–/+&]|og) ?(?:\d{1,3} ?[a-z]?|[a-z])\b")
"""The end of `12-14`, `7A-C` or `12 og 14`."""
_DWELLING = re.compile(r"\b[hukl]\d{4}\b")
"""A dwelling number (bolignummer) such as H0101, which is not part of the street address."""
_TOKEN = re.compile(r"\d+|[^\W\d_]+(?:['\N{RIGHT SINGLE QUOTATION MARK}][^\W\d_]+)?")
_MAX_HOUSE_DIGITS = 4


@dataclass(frozen=True)
class CadastralNumber:
    """A typed cadastral number; `kommunenr` is None if it was left out."""

    kommunenr: str | None
    gnr: int
    bnr: int
    fnr: int = 0
    snr: int = 0


@dataclass(frozen=True)
class StreetAddress:
    """A typed address, in lower case and with the street name's endings reduced to prefixes."""

    street: tuple[str, ...]
    number: int | None = None
    letter: str = ""
    town: tuple[str, ...] = ()
    """The words after the house number: postcode, town or municipality."""
    is_range: bool = False
    """Whether more houses were named. They may be on other properties, so the user must choose."""

    @property
    def terms(self) -> str:
        """The words as Kartverket's `sok` parameter, each matched as a prefix unless a number."""
        words = (*self.street, *self.town)
        return " ".join(word if word[0].isdecimal() else f"{word}*" for word in words)

    def is_same_house(self, other: StreetAddress) -> bool:
        """Return whether both name the same street, house number and letter."""
        house = (self.street, self.number, self.letter)
        is_one = self.number is not None and not (self.is_range or other.is_range)
        return is_one and house == (other.street, other.number, other.letter)


def parse(typed: str) -> CadastralNumber | StreetAddress | None:
    """Return what the text names; None if it has no letters or digits."""
    text = " ".join(unicodedata.normalize("NFC", typed).lower().split())
    parts = {_PARTS.get(label[0], ""): number for label, number in _LABELLED.findall(text)}
    if found := _CADASTRAL.fullmatch(_LABEL.sub("", _LABELLED.sub("", text)).strip(" ,")):
        parts |= {name: value for name, value in found.groupdict().items() if value}
    if parts.keys() >= {"gnr", "bnr"}:
        numbers = (int(parts.get(name, 0)) for name in ("gnr", "bnr", "fnr", "snr"))
        return CadastralNumber(parts.get("kommunenr"), *numbers)
    first, more = _MORE_HOUSES.subn(r"\1 ", _EXTRA_WORDS.sub(" ", text))
    return replace(parse_street(first), is_range=bool(more)) if _TOKEN.search(first) else None


def parse_street(typed: str) -> StreetAddress:
    """Split an address at its house number, which is the first number that follows a word."""
    tokens: list[str] = _TOKEN.findall(_DWELLING.sub(" ", typed.lower()))
    numbers = (at for at, token in enumerate(tokens) if _is_house_number(token))
    if len(tokens) == 2 and _is_house_number(tokens[0]) and _is_letter(tokens[1]):
        return StreetAddress((), int(tokens[0]), tokens[1])
    at = next((at for at in numbers if at > 0), len(tokens))
    street, rest = tuple(map(street_stem, tokens[:at])), tokens[at + 1 :]
    if at == len(tokens):
        return StreetAddress(street)
    letter = rest.pop(0) if rest and _is_letter(rest[0]) else ""
    return StreetAddress(street, int(tokens[at]), letter, tuple(rest))


def _is_house_number(token: str) -> bool:
    return token.isdecimal() and len(token) <= _MAX_HOUSE_DIGITS


def _is_letter(token: str) -> bool:
    return len(token) == 1 and token.isalpha()
