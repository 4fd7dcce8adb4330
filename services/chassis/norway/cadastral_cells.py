"""The cadastral number in a row of an import file, with the check of its municipality."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from functools import cache
from pathlib import Path
from typing import Literal

from services.chassis.norway.places import CadastralNumber, parse

Fault = Literal["invalid", "no_plot", "incomplete", "differs", "unserved"]
"""Not a number, not a cadastral number, only one of gnr. and bnr., in conflict with another cell,
or in a municipality that the utility does not serve.
"""
_PARTS = ("gnr", "bnr", "fnr", "snr")
_LONGEST, _MAX_DIGITS = 100, 5
_NUMBER = re.compile(r"(\d{1,8})(?:[.,]00?)?")
_HYPHENATED = re.compile(r"\d{1,5} ?[-–] ?\d{1,5}")
KOMMUNENR = re.compile(r"\D*(\d?)[\s.,]?(\d{3})(?:[.,]00?)?\D*")
"""Also with a spreadsheet's thousands separator or decimals, or with the name: `4 601 Bergen`."""


class WrongCadastralCell(ValueError):
    """The cell of `field` cannot be used."""

    def __init__(self, field: str, why: Fault, value: str = "") -> None:
        super().__init__(field, why)
        self.field, self.why, self.value = field, why, value


def read_cadastral(cells: Mapping[str, str], served: Collection[str]) -> CadastralNumber:
    """Read the cells `kommunenr`, `gnr`, `bnr`, `fnr` and `snr`. `gnr` may hold them all.

    What the row lacks is 0 or None. A former municipality number is converted, if the plots kept
    their numbers. The result must be among `served`, unless that is empty. Raises
    WrongCadastralCell.
    """
    whole = read_whole(cells.get("gnr", ""))
    parts = {name: _part(name, cells.get(name, "")) for name in _PARTS[1 if whole else 0 :]}
    named = {read_kommunenr(cells.get("kommunenr", "")), whole and whole.kommunenr} - {None, ""}
    numbers = {x if x in served else renumbered().get(x, x) for x in map(str, named)}
    for name in _PARTS if whole else ():
        if (own := getattr(whole, name)) and parts.get(name, 0) not in (0, own):
            raise WrongCadastralCell(name, "differs")
        parts[name] = own or parts.get(name, 0)
    if len(numbers) > 1 or (whole and whole.fnr and f"0{whole.gnr}" in (*numbers, *served)):
        raise WrongCadastralCell("gnr", "differs")  # in Oslo, 301/164/123 can be read in two ways
    if bool(parts["gnr"]) != bool(parts["bnr"]):
        raise WrongCadastralCell("gnr", "incomplete")
    kommunenr = next(iter(numbers), None)
    if kommunenr and served and kommunenr not in served:
        raise WrongCadastralCell("kommunenr", "unserved", kommunenr)
    return CadastralNumber(kommunenr, **parts)


def read_whole(written: str) -> CadastralNumber | None:
    """Return the number in a cell that has at least gnr. and bnr., such as `164-123`."""
    if written.isdecimal() or len(written) > _LONGEST:
        return None
    found = parse(re.sub("[-–]", "/", written) if _HYPHENATED.fullmatch(written) else written)
    return found if isinstance(found, CadastralNumber) else None


def read_kommunenr(written: str) -> str:
    """Return the four digits; empty for a name alone or a 0. Raises WrongCadastralCell."""
    if not re.search("[1-9]", written):
        return ""
    if found := KOMMUNENR.fullmatch(written[:_LONGEST]):
        return f"{int(found[1] + found[2]):04}"
    raise WrongCadastralCell("kommunenr", "invalid", written)


@cache
def renumbered() -> dict[str, str]:
    """Return the present number of each municipality that has only changed its number."""
    text = Path(__file__).with_name("renumbered.txt").read_text(encoding="utf-8")
    chains = (each.split(">") for each in text.split() if ">" in each)
    return {former: present for *formers, present in chains for former in formers}


def read_part(written: str) -> int | None:
    """Return a part of a cadastral number, also with padding zeros or a spreadsheet's decimals."""
    digits = found[1] if (found := _NUMBER.fullmatch(written)) else ""
    return int(digits) if 0 < len(digits) <= _MAX_DIGITS or _is_padded(digits) else None


def _is_padded(digits: str) -> bool:
    """Return False for a date of birth such as `010190`."""
    return digits.startswith("00") and len(digits.lstrip("0")) < _MAX_DIGITS


def _part(name: str, written: str) -> int:
    if (part := read_part(written if written.strip("0.,-– ") else "0")) is not None:
        return part
    raise WrongCadastralCell(name, "no_plot" if name == "gnr" else "invalid", written)
