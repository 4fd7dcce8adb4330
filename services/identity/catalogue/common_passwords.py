"""Detection of common passwords and their usual variations."""

from __future__ import annotations

import re
from functools import lru_cache
from pathlib import Path

_FILE = Path(__file__).with_name("common_passwords.txt")
_NOT_LETTER = re.compile(r"[\W\d_]+")
_AFFIXES = re.compile(r"^[\W\d_]+|[\W\d_]+$")
_DIGITS_FOR_LETTERS = str.maketrans("01345789@$€!|", "oieastbgaseil")
_KEYBOARD_ROWS = (
    "1234567890",
    "qwertyuiopå",
    "asdfghjkløæ",
    "zxcvbnm",
    "abcdefghijklmnopqrstuvwxyzæøå",
    "1q2w3e4r5t6y7u8i9o0p",
    "1qaz2wsx3edc4rfv5tgb6yhn7ujm",
    "qazwsxedcrfvtgbyhnujm",
)
_MIN_RUN_LENGTH = 4


@lru_cache(maxsize=1)
def words() -> frozenset[str]:
    """Return the lower-case list of common passwords, skipping comment lines."""
    lines = _FILE.read_text(encoding="utf-8").split("\n")
    return frozenset(line.strip() for line in lines if line and not line.startswith("#"))


def is_common(password: str) -> bool:
    """Return whether a password is one or two listed words, a repeated word or a keyboard walk.

    Leading and trailing digits or symbols, and substitutions such as `0` for `o`, are ignored. This
    covers millions of common variants.
    """
    folded = password.casefold()
    if _is_keyboard_walk(folded):
        return True
    stripped = _AFFIXES.sub("", folded).translate(_DIGITS_FOR_LETTERS)
    return any(_is_made_of_words(_NOT_LETTER.sub("", text)) for text in (folded, stripped))


def _is_made_of_words(letters: str) -> bool:
    """Return whether `letters` is one listed word, possibly repeated, or two listed words."""
    if not letters:
        return False
    known = words()
    splits = ((letters[:at], letters[at:]) for at in range(1, len(letters)))
    if letters in known or any(a in known and b in known for a, b in splits):
        return True
    return any(
        len(letters) % size == 0 and letters[:size] * (len(letters) // size) == letters
        for size in range(1, len(letters) // 2 + 1)
        if letters[:size] in known
    )


@lru_cache(maxsize=1)
def _runs() -> tuple[str, ...]:
    """Return each keyboard row forwards and backwards, repeated so that a run can wrap around."""
    return tuple(run for row in _KEYBOARD_ROWS for run in (row * 3, row[::-1] * 3))


def _is_keyboard_walk(folded: str) -> bool:
    """Return whether the password consists of runs of at least four adjacent keys."""
    rest = folded
    while len(rest) >= _MIN_RUN_LENGTH:
        step = max(
            (n for n in range(_MIN_RUN_LENGTH, len(rest) + 1) if _on_a_row(rest[:n])), default=0
        )
        if not step:
            return False
        rest = rest[step:]
    return len(rest) < _MIN_RUN_LENGTH and len(rest) < len(folded)


def _on_a_row(piece: str) -> bool:
    return any(piece in run for run in _runs())
