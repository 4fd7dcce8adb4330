"""Parse a cadastral number that is written in one cell, such as `gnr. 164 bnr. 123`."""

from __future__ import annotations

import re

PARTS = ("gnr", "bnr", "fnr", "snr")
MAX_LENGTH = 100
LOWEST_CERTAIN_KOMMUNENR = 3000
"""Lowest four-digit number that is certainly a municipality number; a lower one could be a
gårdsnummer.
"""
_HEADING = re.compile(r"g\.?nr\.? ?/ ?b\.?nr[.: ]{0,3}")
_LABELLED = re.compile(
    r"\b(?P<label>k|kommune|g|gårds|gards|b|bruks|f|feste|s|seksjons)[. ]{0,2}(?:nr|nummer)"
    r"[.: ]{0,3}(?P<number>\d{1,5})\b(?! ?/ ?\d)"
)
_LABELS = {part[0]: part for part in ("kommunenr", *PARTS)}
_SLASHED = re.compile(r"(?:(\d{3,4}) ?[-: ] ?)?(\d{1,5}(?: ?/ ?\d{1,5}){1,4})")
_HYPHENATED = re.compile(r"(\d{1,5}) ?- ?(\d{1,5})")


class AmbiguousProperty(ValueError):
    """The text can be read as two different properties."""


def split_property(written: str, kommunenr: str) -> dict[str, str]:
    """Split a cadastral number into its components (`gnr`, `bnr` and so on), keyed by name.

    Unrecognised text is returned whole as `gnr`, so that validation rejects it. `kommunenr` is the
    row's municipality, if known. Raises AmbiguousProperty.
    """
    if len(written) > MAX_LENGTH:
        return {"gnr": written}
    text = _HEADING.sub("", written.lower().replace("\N{EN DASH}", "-"))
    labelled = [(_LABELS[label[0]], number) for label, number in _LABELLED.findall(text)]
    rest = _LABELLED.sub("", text).replace(" og ", " ").strip(" ,;./")
    if found := _SLASHED.fullmatch(rest):
        parts = _slashed(found[1], [each.strip() for each in found[2].split("/")], kommunenr)
    elif found := _HYPHENATED.fullmatch(rest):
        parts = [("gnr", found[1]), ("bnr", found[2])]
    elif rest or not labelled:
        return {"gnr": written}
    else:
        parts = []
    if len(dict(parts + labelled)) < len(parts + labelled):
        raise AmbiguousProperty
    return dict(parts + labelled)


def _slashed(prefix: str | None, numbers: list[str], kommunenr: str) -> list[tuple[str, str]]:
    if not prefix and _starts_with_kommunenr(numbers, kommunenr):
        prefix, *numbers = numbers
    if len(numbers) > len(PARTS):
        raise AmbiguousProperty
    parts = list(zip(PARTS, numbers, strict=False))
    return [("kommunenr", prefix.zfill(4)), *parts] if prefix else parts


def _starts_with_kommunenr(numbers: list[str], kommunenr: str) -> bool:
    """Return whether the numbers mean kommunenr/gnr/bnr rather than gnr/bnr/fnr.

    May raise AmbiguousProperty.
    """
    first, _, *more = numbers
    if len(numbers) > len(PARTS):
        return True
    if not more or (len(first) != len("0301") and first.zfill(4) != kommunenr):
        return False
    if first in (kommunenr, "0301") or int(first) >= LOWEST_CERTAIN_KOMMUNENR:
        return True
    raise AmbiguousProperty
