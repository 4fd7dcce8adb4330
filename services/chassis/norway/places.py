"""The parser of typed places: a street address, or a cadastral number.

Kartverket's search matches whole words or prefixes. It expands no abbreviations, indexes `7A` as
one word and reads `/` as a space, so the text is normalised here.
"""

from __future__ import annotations

import re
import unicodedata
from dataclasses import dataclass
from functools import cached_property, lru_cache
from itertools import chain

from services.chassis.norway.streets import (
    ends_street_name,
    is_street_word,
    street_key,
    street_stem,
)

_LABEL = re.compile(
    r"(?<![^\W\d])(?:(?:gb|[gbfsk]\.? ?|(?:g[aå]rds|bruks|feste|seksjons|kommune|matrikkel) ?)"
    r"(?:nr|nummer)|matrikkel|g[aå]rds- og)(?![^\W\d])[.:/ ]{0,4}"
)
"""A label of a cadastral number or of one of its parts: `gbnr.`, `gnr/`, `bruksnummer:`."""
_PARTS = {"k": "kommunenr", "g": "gnr", "b": "bnr", "f": "fnr", "s": "snr"}
_LABELLED = re.compile(rf"({_LABEL.pattern})(\d{{1,5}})(?!\d| ?[-/] ?\d)")
_CADASTRAL = re.compile(
    r"(?:(?P<farm>[^\d,]{1,60}(?:, ?| )))?"  # as in "Brønnsgården, 305/1"
    r"(?:(?P<kommunenr>\d{3,4})(?: ?[-–:] ?| |(?<=\d{4})/(?=\d{1,5}/)|/(?=(?:\d{1,5}/){3}\d)))?"
    r"(?P<gnr>\d{1,5}) ?/ ?(?P<bnr>\d{1,5})"
    r"(?: ?/ ?(?P<fnr>\d{1,5}))?(?: ?/ ?(?P<snr>\d{1,5}))?[/.]?"
    r"(?:-\d{1,4})?"  # one of several buildings on a plot without a street address
    r"(?:,? (?:\d{4} )?[^\d]{1,60})?"  # a town or municipality
)
_EXTRA_WORDS = re.compile(
    r"[, ](?:norge|noreg|norway|kommune)\b(?! ?\d)|\b(?:(?:hus)?nr|nummer)(?=[.: ]{0,2}\d)"
    r"|\bno?-(?=\d{4})|\b\d{1,2}\.? ?(?:et|etg|etasje)\b"
    r"|(?:(?<=\d)|(?<=\d[a-z])), ?\d{1,5}/\d[\d/-]*"
    r"|\b(?:oppg|oppgang)[. ]{1,2}\w{1,5}\b|\([^()]{0,60}\)"
    r"| (?:i (?!\d{4})|c/o\b|[muv][/.] ?(?=[^\W\d]{2})|u (?=et))"
)
"""The country, `nr.`, a floor, a plot, an entrance, a remark, or a word like a house letter."""
_PLOT = re.compile(
    f"(?:{_LABEL.pattern})?" * 2 + _LABEL.pattern + r"\d{1,5}" + r"(?: ?[-/] ?\d{1,5})?" * 4
)
"""A labelled cadastral number, or a part of one, within an address."""
_FLAT_LABEL = r"\b(?:leil|leilighet|leilegheit|bolignr|bruksenhet)(?:[. ]{0,2}nr)?[.: ]{0,2}"
_FLAT = re.compile(
    rf"(?:{_FLAT_LABEL}|(?<![^\W\d]))([hukl])(?:[ -](?=[01]\d{{3}}(?! ?[^\W\d])))?(\d{{3,4}})\b"
    rf"|{_FLAT_LABEL}(\d{{1,4}}[a-z]?|(?<=[. ])[a-z]\d{{0,3}})\b"
)
"""A dwelling number (bolignummer) such as H0101, or a building's own number of a flat."""
_HOUSE_END = re.compile(r"\d(?: ?[a-z]\b)?")
_MORE_HOUSE = re.compile(r" ?([-–/+&]|og |til |,(?= ?\d)) ?(\d{1,3}|(?=[a-z]\b)) ?([a-z]?)\b")
"""A further house in `12-14`, `7A-C` or `2, 4 og 6`."""
_TO = ("-", "–", "til ")
_TOKEN = re.compile(r"\d+|[^\W\d_]+(?:['\N{RIGHT SINGLE QUOTATION MARK}][^\W\d_]+)?|,")
_BUILDINGS = ("bygg", "blokk", "hus", "hytte", "tomt")
"""In an address without a street, the number after these is the house."""
_ROOM = re.compile(
    "|".join(_BUILDINGS) + r"|inngang|seksjon|postboks|pb|hybel|etasje|etg|bad|wc|lager|verksted"
    r"|rom|kum|bod|garasje|(?:vann|vass)?mål[ae]r|kjell[ae]r|(?:vaske|fyr|bade|kjeller)rom"
)
"""A word that may be followed by a number, but names no street."""
_TERRAIN = re.compile(
    r"(?:haug|ås|dal|skog|koll|lund|hag|topp|stubb|mo|vang|voll)en$|(?:jord|berg|nes|far)et$"
    r"|(?:mark|myr|vik|løkk|eng|grend|slett|kleiv|høgd)a$"
)
"""An ending of many names of streets, but also of farms."""
_FULL_WIDTH = {code + 0xFEE0: code for code in range(0x21, 0x7F)}
"""ASCII's full-width forms. NFKC would also turn `1²` into house 12."""
_NUMBERED_STREETS = (("gate",), ("vei",), ("veg",))
"""With these, a number is the street's name, as in `Gate 3`."""
_ORDINAL = frozenset({"s", "de", "des", "te", "tes"})
_POSTCODE_DIGITS = 4
_POSTCODE = re.compile(r", ?(\d{4}) [^\W\d]{2}")
_LONGEST_SIDE, _LONGEST_ROW, _LONGEST_PAIR = 100, 20, 4
"""The widest span of house numbers: on one side (`2-40`), in a row (`1-6`), and in `12/14`."""
_FLOOR_AND_FLAT = re.compile(r"[1-9](?:0[1-9]|1\d|20)")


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
    """A typed address, in lower case."""

    street: tuple[str, ...]
    number: int | None = None
    letter: str = ""
    town: tuple[str, ...] = ()
    """The other words: postcode, town, municipality, or the name of a farm or building."""
    houses: frozenset[str] = frozenset()
    """Every house that is named, such as `7a`. Empty if there is none, or it is unclear which."""
    is_range: bool = False
    """Whether more houses were named. They may be on other properties, so the user must choose."""
    flat: str = ""
    """`H0402` or `leil. 3`."""

    @cached_property
    def street_key(self) -> str:
        """The street's name in one spelling, whether it was typed in one word or in several."""
        return street_key(self.street)

    @property
    def terms(self) -> str:
        """The words as Kartverket's `sok` parameter, each matched as a prefix unless a number."""
        words = (*map(street_stem, self.street), *self.town)
        return " ".join(word if word[0].isdecimal() else f"{word}*" for word in words)

    def is_same_house(self, other: StreetAddress) -> bool:
        """Return whether both name the same street, house number and letter."""
        return not (self.is_range or other.is_range) and self.shares_house(other)

    def shares_house(self, other: StreetAddress) -> bool:
        """Return whether some house is in both addresses."""
        return self.street_key == other.street_key and bool(self.houses & other.houses)

    def is_other_flat(self, other: StreetAddress) -> bool:
        """Return whether both name a flat, and not the same one. `leil. 402` is H0402."""
        own, its = (x.flat.removeprefix("leil. ").lstrip("H0") for x in (self, other))
        return bool(own and its) and own != its


def parse(typed: str) -> CadastralNumber | StreetAddress | None:
    """Return what the text names; None if it has no letters or digits."""
    text = _normalised(typed)
    parts = [(_PARTS.get(label[0], ""), number) for label, number in _LABELLED.findall(text)]
    found = _CADASTRAL.fullmatch(_LABEL.sub("", _LABELLED.sub("", text)).strip(" ,;"))
    if found and not _is_street_address(found):
        parts += [(name, value) for name, value in found.groupdict().items() if value]
    named = dict(parts)
    if named.keys() >= {"gnr", "bnr"} and len(named) == len(set(parts)):
        numbers = (int(named.get(name, 0)) for name in ("gnr", "bnr", "fnr", "snr"))
        return CadastralNumber(
            named["kommunenr"].zfill(4) if "kommunenr" in named else None, *numbers
        )
    address = parse_street(typed)
    return address if address.street or address.number is not None else None


def _is_street_address(found: re.Match[str]) -> bool:
    """Tell `Storgata 12/3` and `Haugen 12/14` from a farm and its plot, `Sørgarden 953/51`."""
    name = (found["farm"] or ",").strip(". ")
    is_pair = 0 < int(found["bnr"]) - int(found["gnr"]) <= _LONGEST_PAIR and not found["fnr"]
    return not name.endswith(",") and (is_pair or ends_street_name(name))


@lru_cache(maxsize=4096)
def parse_street(typed: str) -> StreetAddress:
    """Split an address at its house number. The names in it may have numbers too."""
    text, flat = _normalised(typed), ""
    if found := _FLAT.search(text):
        flat = f"leil. {found[3].upper()}" if found[3] else f"{found[1].upper()}{found[2]:0>4}"
    text = _FLAT.sub(" ", _PLOT.sub(" ", text) if may_have_label(text) else text)
    text, more = _cut_more_houses(_EXTRA_WORDS.sub(" ", text))
    before, own, after, is_clear = _street_part(_TOKEN.findall(text))
    tokens = own + after
    if len(tokens) == 2 and _is_house_number(tokens[0]) and _is_letter(tokens[1]):
        return StreetAddress((), int(tokens[0]), tokens[1], flat=flat)
    at = _house_number_in(own) or _house_number_in(tokens) or len(tokens)
    if at == 1 and is_street_word(tokens[0]) and "".join(tokens[2:3]).isdecimal():
        at += len(tokens[2]) < _POSTCODE_DIGITS  # a street named "Gate 1"
    street, rest = tuple(tokens[:at]), tokens[at + 1 :]
    if at == len(tokens) or tokens[at] in _POSTCODE.findall(text):
        return StreetAddress(street, town=tuple(tokens[at:]), flat=flat)
    number, letter = int(tokens[at]), rest.pop(0) if rest and _is_letter(rest[0]) else ""
    if not flat and len(more) == 1 and _is_flat(number, *more[0][:2]):
        flat, more = f"leil. {more[0][1]}", []
    is_clear = is_clear and len(_house_numbers_in(own)) < 2
    houses = _houses(number, letter, more) if is_clear else frozenset()
    return StreetAddress(street, number, letter, (*before, *rest), houses, bool(more), flat)


def looks_like_address(typed: str) -> bool:
    """Return whether a text names a street, a house or a plot, unlike `Kjeller` or `Vaskerom 2`."""
    named = parse(typed)
    if not isinstance(named, StreetAddress):
        return named is not None
    return bool(named.street) and _likeness(named.street[-1]) + bool(named.houses) > 1


def has_typical_street(typed: str) -> bool:
    """Return whether a street is known by its name's ending, unlike `Bø 2` or `Plan 2`."""
    return any(_likeness(word) > 1 for word in parse_street(typed).street[-1:])


def may_have_label(text: str) -> bool:
    """Return False for most texts without a label such as `gnr.`; it is faster than `parse`."""
    text = text.lower()
    return "nr" in text or "nummer" in text or "matrikkel" in text


def with_house(address: str, house: str) -> str | None:
    """Add a house number to a street. None if the address already names another house."""
    named = parse_street(address)
    if named.number is None or named.street in _NUMBERED_STREETS:
        return f"{address} {house}"
    return address if parse_street(f"gate {house}").number == named.number else None


def with_flat(address: str, flat: str) -> str:
    """Add a flat to a street address. The comma sets it apart, as it does a town."""
    return f"{address}, {flat}" if address and flat else address


def _normalised(typed: str) -> str:
    text = unicodedata.normalize("NFC", typed).translate(_FULL_WIDTH)
    return " ".join(text.lower().replace("\n", ", ").split())


def _cut_more_houses(text: str) -> tuple[str, list[tuple[str, ...]]]:
    """Return the text with only the first house of a range, and the parts of the others."""
    for first in _HOUSE_END.finditer(text):
        more, end = [], first.end()
        while found := _MORE_HOUSE.match(text, end):
            more.append(found.groups())
            end = found.end()
        if more:
            return f"{text[: first.end()]} {text[end:]}", more
    return text, []


def _street_part(tokens: list[str]) -> tuple[list[str], list[str], list[str], bool]:
    """Find the street among the parts of `Joker 24, Einerlia 16, 5003 Bergen`.

    Return the tokens before it, its own and those after it, and whether no other part is as likely.
    """
    if "," not in tokens:
        return [], tokens, [], True
    parts = [each.split() for each in " ".join(tokens).split(",")]
    ranks = list(map(_likeness_to_street, parts))
    at = ranks.index(max(ranks))
    rivals = {tuple(part) for part, rank in zip(parts, ranks, strict=True) if rank == ranks[at] > 0}
    return list(chain(*parts[:at])), parts[at], list(chain(*parts[at + 1 :])), len(rivals) < 2


def _likeness_to_street(part: list[str]) -> int:
    at = _house_number_in(part)
    if not at or _ROOM.fullmatch(part[0]):
        return 0
    return 3 if _likeness(part[at - 1]) > 1 else 2 if len(part[at]) < _POSTCODE_DIGITS else 1


def _is_flat(house: int, joint: str, further: str) -> bool:
    """Return whether the second number of `12-101` is a flat. In `96-104` it is a house."""
    if not _FLOOR_AND_FLAT.fullmatch(further):
        return False
    span = int(further) - house
    longest = 2 if joint not in _TO else _LONGEST_ROW if span % 2 else house
    return not 0 < span <= longest


def _houses(number: int, letter: str, more: list[tuple[str, ...]]) -> frozenset[str]:
    """Expand `2-6` to one side of the street, and `7A-C` to its letters. Empty if implausible."""
    houses = {f"{number}{letter}"}
    for joint, digits, last_letter in more:
        last = int(digits or number)
        is_pair = joint == "/" or (joint == "," and len(more) == 1)  # `12, 22` may be a flat
        longest = _LONGEST_ROW if (last - number) % 2 else _LONGEST_SIDE
        if not 0 <= last - number <= (_LONGEST_PAIR if is_pair else longest):
            return frozenset()
        if joint in _TO and last > number:
            houses.update(map(str, range(number, last, 2 - (last - number) % 2)[1:]))
        elif joint in _TO and letter and last_letter:
            houses.update(f"{number}{chr(x)}" for x in range(ord(letter), ord(last_letter)))
        number, letter = last, last_letter
        houses.add(f"{number}{letter}")
    return frozenset(houses)


def _house_number_in(tokens: list[str]) -> int:
    """Return the position of the house number, or 0 if there is none."""
    return next(iter(_house_numbers_in(tokens)), 0)


def _house_numbers_in(tokens: list[str]) -> list[int]:
    """Return the positions of the numbers whose preceding word is most like a street's name.

    A number is part of the name if the name goes on, as in `Kong Olav 5s gate 10`.
    """
    ranks: dict[int, tuple[int, bool]] = {}
    is_room = bool(tokens) and tokens[0] not in _BUILDINGS and _ROOM.fullmatch(tokens[0])
    for at in (at for at, token in enumerate(tokens) if at and _is_house_number(token)):
        rest = [x for x in tokens[at + 1 : at + 3] if x not in _ORDINAL]
        if ends_street_name(tokens[at - 1]):
            return [at]
        if rest and is_street_word(rest[0]):
            ranks.clear()
        elif _likeness(tokens[at - 1]) or not (ranks or (at == 1 and is_room)):
            ranks[at] = _likeness(tokens[at - 1]), len(tokens[at]) < _POSTCODE_DIGITS
    return [at for at, rank in ranks.items() if rank == max(ranks.values())]


def _likeness(word: str) -> int:
    """Rate a word as the end of a street's name: 0 for a room or a letter, 2 for a typical one."""
    if len(word) < 2 or not word.isalpha() or _ROOM.fullmatch(word):
        return 0
    return 2 if ends_street_name(word) or _TERRAIN.search(word) else 1


def _is_house_number(token: str) -> bool:
    return token.isdecimal() and len(token) <= _POSTCODE_DIGITS


def _is_letter(token: str) -> bool:
    return len(token) == 1 and token.isalpha()
