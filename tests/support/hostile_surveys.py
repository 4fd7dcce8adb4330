"""A mutation fuzzer for survey files: malicious, corrupt and unusual input."""

from __future__ import annotations

from collections.abc import Callable
from itertools import cycle
from random import Random

from tests.support.surveys import EAST, GOOD, NORTH, WRITERS

LARGE = 6 * 1024 * 1024
"""The size in bytes of the largest generated files, which is the most that the parser reads."""
NUMBERS = ("9" * 400, "-1e308", "1e999", "nan", "0x41", "1_000", "", "٣", "1,5", "-0")
ENCODINGS = ("utf-8", "utf-8-sig", "iso8859-1", "iso8859-10", "cp865", "cp850", "utf-16", "koi8-r")
SMALLEST = {
    "sosi": ".PUNKT 1:\n..NØ\n1 1\n",
    "kof": "05 1 1 1\n",
    "gmi": ":P 1\n/XYZ\n1 1\n",
    "geojson": "{},",
}
Change = Callable[[str, str, Random], bytes]


def _cut(text: str, _: str, chance: Random) -> bytes:
    """Truncate the file."""
    content = text.encode()
    return content[: chance.randrange(1, len(content))]


def _huge_numbers(text: str, _: str, chance: Random) -> bytes:
    """Replace values with oversized or malformed numbers."""
    words = text.split(" ")
    for _each in range(chance.randint(1, 12)):
        words[chance.randrange(1, len(words))] = chance.choice(NUMBERS)
    return " ".join(words).encode()


def _wrong_charset(text: str, _: str, chance: Random) -> bytes:
    """Encode the file in a different charset from the one it declares."""
    named = text.replace("UTF-8", chance.choice(("ISO8859-1", "DOSN8", "ND7", "?")))
    return named.replace("KUM", "Påkoblingsbrønn").encode(chance.choice(ENCODINGS), "replace")


def _endless_line(text: str, _: str, chance: Random) -> bytes:
    """Insert a line of several megabytes, with or without separators."""
    at = chance.randrange(len(text))
    filling = chance.choice(("9", " 9", " ", ".", "!", '"', ";", "[", "\t"))
    return (text[:at] + filling * (LARGE // len(filling)) + text[at:]).encode()


def _deep(text: str, format: str, chance: Random) -> bytes:
    """Add deep nesting."""
    depth = chance.choice((50, 5000, 500_000))
    if format == "geojson":
        return text.replace("[297750.0", "[" * depth + "297750.0").encode()
    return text.replace("\n", f"\n{'.' * depth}DYP 1\n{'[' * depth}\n", 3).encode()


def _many(text: str, format: str, chance: Random) -> bytes:
    """Fill the file, up to the size limit, with minimal objects or with points."""
    point = ("KUM", EAST, NORTH, chance.choice((None, 1.0)))
    whole = WRITERS[format]([point] * 20_000)
    begin = '{"features": [' if format == "geojson" else text.removesuffix("[END]\n")
    crumbs = begin + SMALLEST[format] * (LARGE // len(SMALLEST[format]))
    return chance.choice((whole, crumbs))[: LARGE // chance.choice((1, 8, 64))].encode()


def _scatter(text: str, _: str, chance: Random) -> bytes:
    """Overwrite random bytes."""
    changed = bytearray(text.encode())
    for _each in range(chance.randint(1, 60)):
        changed[chance.randrange(len(changed))] = chance.randrange(32, 256)
    return bytes(changed)


def _shuffled(text: str, _: str, chance: Random) -> bytes:
    """Shuffle the lines and possibly repeat them."""
    lines = text.split("\n")
    chance.shuffle(lines)
    return "\n".join(lines * chance.choice((1, 3, 500))).encode()


CHANGES: tuple[Change, ...] = (
    _cut,
    _huge_numbers,
    _wrong_charset,
    _endless_line,
    _deep,
    _many,
    _scatter,
    _shuffled,
)


class HostileSurveys:
    """A stream of files that applies each mutation to each format; deterministic per seed."""

    def __init__(self, seed: str) -> None:
        self._chance = Random(seed)
        self._next = cycle((format, change) for change in CHANGES for format in GOOD)

    def next(self) -> tuple[str, bytes]:
        """Return the next file's format and content."""
        format, change = next(self._next)
        return format, change(GOOD[format], format, self._chance)
