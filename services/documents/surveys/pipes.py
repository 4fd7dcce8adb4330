"""Read a pipe's service, dimension and material from its attributes or its object code."""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from services.documents.surveys.checks import printable

LONGEST_VALUE = 60
_SMALLEST_MM, _LARGEST_MM = 10, 4000
_THOUSANDS = re.compile(r"(?<=\b\d) (?=\d{3}\b)")
_WORD = re.compile(r"[^\W\d_]+")
_CLASS = re.compile(r"(?:PE[ -]?(?:100|80)|(?:SDR|PN|SN)[ -]?[0-9]{1,2}(?:[.,][0-9])?)(?![0-9])")
"""A material grade or a pressure or stiffness class, whose number is not a dimension."""
_SIZE = re.compile(
    r"(Ø|⌀|∅|DN|OD)? ?(?<![0-9.,])([0-9]{1,4}(?:[.,][0-9]{1,4})?)(?![0-9]) ?(MM|CM|M(?![A-Z]))?"
)
_INCHES = re.compile(r"[\"”″]|''|TOMME")
_MILLIMETRES = {"MM": 1, "CM": 10, "M": 1000}


class Stated(NamedTuple):
    """A value of a surveyed pipe. Without `value`, `gap` is the `ComparisonReason`."""

    value: int | str | None
    gap: str = ""
    written: str = ""
    """The surveyor's text, if it was not recognised."""


@cache
def spellings() -> dict[str, Any]:
    """Load and cache `pipes.yaml`."""
    source = Path(__file__).with_suffix(".yaml").read_text(encoding="utf-8")
    read: dict[str, Any] = yaml.safe_load(source)
    return read


def service_of(code: str) -> str | None:
    """Return what a pipe carries, or None if its code names no service or several."""
    named = services_in(code)
    if "water" not in named:
        named -= {"wastewater"}
    return named.pop() if len(named) == 1 else None


def services_in(text: str) -> set[str]:
    """Return the services that a code or name mentions."""
    named = set()
    for word in _WORD.findall(text[:LONGEST_VALUE].upper()):
        for service, names in spellings()["services"].items():
            is_code = len(word) <= 5 and word.startswith(tuple(names["codes"]))
            if is_code or any(_has_part(word, part, names) for part in names["words"]):
                named.add(service)
                break
    return named


def _has_part(word: str, part: str, names: Mapping[str, list[str]]) -> bool:
    before, found, _ = word.partition(part)
    return bool(found) and (not before or before.endswith(tuple(names.get("after", [""]))))


def dimension_of(code: str, attributes: Mapping[str, Any]) -> Stated:
    """Return a pipe's outer diameter in millimetres: `32`, `Ø32`, `32 mm` and `32x3,0` are 32."""
    names, texts = spellings(), _texts(attributes)
    outer = _first(texts, names["outer_dimension_fields"])
    if written := outer or _first(texts, names["dimension_fields"]):
        if not outer and _first(texts, names["side_fields"]).upper() in names["inner_sides"]:
            return Stated(None, "inner_diameter")
        size = _size(_THOUSANDS.sub("", written), is_code=False)
        return Stated(size) if size else Stated(None, "not_recognised", written)
    if size := _size(code[:LONGEST_VALUE], is_code=True):
        return Stated(size)
    has_inner = _first(texts, names["inner_dimension_fields"])
    return Stated(None, "inner_diameter" if has_inner else "not_stated")


def material_of(code: str, attributes: Mapping[str, Any]) -> Stated:
    """Return a pipe's material code: `PE100`, `PE 100` and `pe` are `pe`."""
    names, texts = spellings(), _texts(attributes)
    if written := _first(texts, names["material_fields"]):
        material = _material(written)
        return Stated(material) if material else Stated(None, "not_recognised", written)
    sized = _first(texts, [*names["outer_dimension_fields"], *names["dimension_fields"]])
    material = _material(f"{code[:LONGEST_VALUE]} {sized}")
    return Stated(material) if material else Stated(None, "not_stated")


def _texts(attributes: Mapping[str, Any]) -> dict[str, str]:
    """Return the attributes that have a value. Programs write 0 for an empty number.

    Of `UTV_DIM_1` and `UTV_DIM_2`, the first counts.
    """
    return {
        "".join(_WORD.findall(name.upper())): printable(str(value), LONGEST_VALUE).strip()
        for name, value in sorted(attributes.items(), reverse=True)
        if value is not None and str(value).strip("0.,* ")
    }


def _first(texts: Mapping[str, str], names: list[str]) -> str:
    return next(filter(None, map(texts.get, names)), "")


def _size(text: str, *, is_code: bool) -> int | None:
    text = _CLASS.sub(" ", text.upper())
    if _INCHES.search(text):  # a thread size, which is not the outer diameter
        return None
    for sign, digits, unit in _SIZE.findall(text):
        number = float(digits.replace(",", "."))
        size = round(number * _MILLIMETRES[unit or ("M" if number < 1 else "MM")])
        is_meant = not is_code or sign or unit == "MM"
        is_usual = not unit and size in spellings()["usual_dimensions"]
        if (is_meant or is_usual) and _SMALLEST_MM <= size <= _LARGEST_MM:
            return size
    return None


def _material(text: str) -> str | None:
    words = _WORD.findall(text.upper().replace("PE-X", "PEX"))
    materials: dict[str, list[str]] = spellings()["materials"]
    return next((name for word in words for name in materials if word in materials[name]), None)
