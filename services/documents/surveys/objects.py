"""Classify surveyors' object codes, using the table in `objects.yaml`."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from functools import lru_cache
from pathlib import Path
from typing import NamedTuple

import yaml

OTHER = "annet"
CODE_FIELDS = (
    *("TEMA", "P_TEMA", "L_TEMA", "S_FCODE", "FCODE", "OBJTYPE", "OBJEKTTYPE", "S_OBJTYPE"),
    *("PTEMA", "LTEMA", "LEDNINGSTYPE", "LEIDNINGSTYPE", "KODE", "CODE", "TYPE"),
)
"""Attributes that may hold an object's code, the most specific first."""
_LETTERS, _LETTERS_AND_DIGITS = re.compile(r"[^\W\d_]+"), re.compile(r"[^\W_]+")
_LONGEST_CODE = 100


class Names(NamedTuple):
    """The codes and word endings that identify one kind of survey object."""

    points: frozenset[str]
    lines: frozenset[str]
    endings: tuple[str, ...]


@lru_cache(maxsize=1)
def table() -> dict[str, Names]:
    """Load and cache the object kinds, in matching order."""
    read = yaml.safe_load(Path(__file__).with_name("objects.yaml").read_text(encoding="utf-8"))
    return {
        kind: Names(
            frozenset(names.get("points", ())),
            frozenset(names.get("lines", ())),
            tuple(names["endings"]),
        )
        for kind, names in read.items()
    }


@lru_cache(maxsize=4096)
def kind_of(code: str, *, is_line: bool = False) -> str:
    """Classify an object code: `SP 160PE` is a pipe, `VL_Kum` a manhole, and no match gives
    `annet`.
    """
    code = code[:_LONGEST_CODE]
    whole = code.strip().upper()
    for kind, names in table().items():
        if whole in (names.lines if is_line else names.points):
            return kind
    words = _LETTERS.findall(code)
    # Within longer text only capitals are codes: "red" and "san" are also ordinary words.
    codes = {whole, *words, *_LETTERS_AND_DIGITS.findall(code)}
    for kind, names in table().items():
        has_ending = any(word.lower().endswith(names.endings) for word in words)
        if has_ending or codes & names.points or codes & names.lines:
            return kind
    return OTHER


def code_among(attributes: Mapping[str, str], fallbacks: Iterable[str] = ()) -> str:
    """Return the first object code of a known kind, or else the first code. Keys are upper case."""
    codes = [code for code in (*map(attributes.get, CODE_FIELDS), *fallbacks) if code]
    return next((code for code in codes if kind_of(code) != OTHER), codes[0] if codes else "")
