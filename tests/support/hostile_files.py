"""A mutation fuzzer for uploads, with mutations of kinds known to break parsers."""

from __future__ import annotations

import io
from collections.abc import Callable, Mapping
from itertools import cycle
from random import Random

from PIL import Image

MAX_LENGTH = 200_000
GREEDY = (b"\xff\xff\xff\xff", b"\x7f\xff\xff\xff", b"\x80\x00\x00\x00", bytes(4), b"\xff\xda")
"""Extreme lengths and counts, and the JPEG marker that starts another scan."""
FILLING = (
    b"\n",
    b" ",
    b" \n",
    b"! \n",
    b"999\n\n",
    b"/",
    b"/Encrypt ",
    b"(",
    b"<<",
    b"\xff",
    b"\x00",
)
Change = Callable[[bytes, Random], bytes]


def progressive_jpeg() -> bytes:
    """Return a progressive JPEG of noise."""
    out = io.BytesIO()
    noise = Image.effect_noise((320, 240), 60).convert("RGB")
    noise.save(out, "JPEG", progressive=True)
    return out.getvalue()


def _scatter(content: bytes, chance: Random) -> bytes:
    """Overwrite random bytes."""
    changed = bytearray(content)
    for _ in range(chance.randint(1, 40)):
        changed[chance.randrange(len(changed))] = chance.randrange(256)
    return bytes(changed)


def _lie(content: bytes, chance: Random) -> bytes:
    """Insert an extreme length or count in place of four bytes."""
    at = chance.randrange(len(content))
    return content[:at] + chance.choice(GREEDY) + content[at + 4 :]


def _repeat(content: bytes, chance: Random) -> bytes:
    """Repeat a slice, to multiply segments, chunks, boxes, entries or lines."""
    start = chance.randrange(len(content))
    piece = content[start : start + chance.choice((1, 4, 12, 60, 400, 4000))]
    return content[:start] + piece * chance.choice((2, 50, 5000)) + content[start:]


def _fill(content: bytes, chance: Random) -> bytes:
    """Insert a long run of filler, at the start or at a random offset."""
    at = chance.choice((0, chance.randrange(len(content))))
    return content[:at] + chance.choice(FILLING) * chance.randint(1, 70_000) + content[at:]


def _cut(content: bytes, chance: Random) -> bytes:
    """Remove a random slice."""
    start, end = sorted(chance.choices(range(len(content)), k=2))
    return content[:start] + content[end:]


CHANGES: tuple[Change, ...] = (_scatter, _lie, _repeat, _fill, _cut)


class HostileFiles:
    """A stream of mutated files, deterministic for a given generator and originals."""

    def __init__(self, originals: Mapping[str, bytes], chance: Random) -> None:
        self._originals = cycle(originals.items())
        self._chance = chance

    def next(self) -> tuple[str, bytes]:
        """Return the next file's name and its content after one to three mutations."""
        name, content = next(self._originals)
        for change in self._chance.choices(CHANGES, k=self._chance.randint(1, 3)):
            content = change(content or b"\x00", self._chance)[:MAX_LENGTH]
        return name, content or b"\x00"
