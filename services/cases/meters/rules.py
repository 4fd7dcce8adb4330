"""Normalisation of meter numbers and addresses, and validation of imported rows."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping
from datetime import date
from typing import NoReturn

from pydantic import BaseModel, ConfigDict

from services.cases.domain.legacy_dates import read_date
from services.cases.domain.legacy_properties import split_property
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.norway import Property, parse_number
from services.chassis.norway.streets import street_stem
from services.chassis.text import clean_line

_WORDS = re.compile(r"\d+|[^\W\d_]+")
_ROUNDED = re.compile(r"\d[.,]\d+E\+?\d+", re.IGNORECASE)
"""A long number that a spreadsheet has turned into scientific notation."""
_DECIMAL, _AMBIGUOUS = re.compile(r"\d{1,12}([.,])\d{1,20}"), re.compile(r"[1-9]\d{0,2}([.,])\d{3}")
MAX_NUMBER, MAX_READING = 40, 10**9


class MeterRow(BaseModel):
    """The columns of `Meter`, apart from the utility."""

    model_config = ConfigDict(frozen=True, from_attributes=True)

    key: str
    number: str
    kommunenr: str
    plot: str
    address: str
    reading: float | None
    read_on: date | None
    removed_on: date | None = None

    def is_at(self, kommunenr: str, plot: str, address: str) -> bool:
        """Return whether the plot or the address is the same, and nothing known differs."""
        pairs = (self.plot, plot), (self.address, address), (self.kommunenr, kommunenr)
        is_known = any(own and other for own, other in pairs[:2])
        return is_known and all(own == other for own, other in pairs if own and other)

    def updated_by(self, new: MeterRow) -> MeterRow:
        """Apply an imported row. A stale file neither lowers a reading nor undoes a removal."""
        if self.read_on and new.read_on and new.read_on < self.read_on:
            return self.model_copy(update={"removed_on": self.removed_on or new.removed_on})
        is_read_since = self.removed_on and new.read_on and new.read_on > self.removed_on
        if is_read_since or not self.is_at(new.kommunenr, new.plot, new.address):
            return new
        given = {name: value for name, value in new if value not in (None, "")}
        return self.model_copy(update=given)


def meter_key(number: str) -> str:
    """Return a number without separators and leading zeros, like the SQL function of this name."""
    return (
        re.sub("[^0-9A-Za-z]", "", number).upper().lstrip("0") if re.search("[1-9]", number) else ""
    )


def address_key(address: str) -> str:
    """Return the street and house in one spelling, without any postcode or town."""
    street = re.split(r",|(?<=\d) \d{4} \w\w|(?<=\d\w) \d{4} \w\w", address.casefold())[0]
    words = _WORDS.findall(street)
    return "".join(word if len(word) == 1 else street_stem(word) for word in words)


def place_of(place: Property) -> dict[str, str]:
    """Return a property as the register's `kommunenr`, `plot` and `address`."""
    plot = f"{place.gnr}/{place.bnr}"
    return {"kommunenr": place.kommunenr, "plot": plot, "address": address_key(place.address)}


def decimal_marks(rows: Iterable[Mapping[str, str]]) -> set[str]:
    """Return the characters that some reading clearly uses as its decimal mark."""
    readings = (_without_unit(row.get("reading", "")) for row in rows)
    return {
        found[1]
        for x in readings
        if (found := _DECIMAL.fullmatch(x)) and not _AMBIGUOUS.fullmatch(x)
    }


def read_meter(row: Mapping[str, str], marks: Collection[str] = ()) -> MeterRow:
    """Parse a row of an import file. Raises InvalidRequest with the first faulty cell."""
    cells = {name: re.sub(r"^(\d{1,40})[.,]00?$", r"\1", cell) for name, cell in row.items()}
    number = clean_line(cells.get("number", "")).lstrip("'")
    if _ROUNDED.fullmatch(number):
        _refuse("number", "meter_number_rounded")
    if not meter_key(number) or len(number) > MAX_NUMBER:
        _refuse("number", "meter_number_invalid")
    address = address_key(" ".join(cells.get(part, "") for part in ("address", "house", "letter")))
    kommunenr, plot = _plot(cells)
    if not (plot or address):
        _refuse("address", "meter_place_missing")
    return MeterRow(
        key=meter_key(number),
        number=number,
        kommunenr=kommunenr,
        plot=plot,
        address=address,
        reading=_reading(cells["reading"], marks) if "reading" in cells else None,
        read_on=_day(cells, "read_on"),
        removed_on=_day(cells, "removed_on"),
    )


def _plot(cells: Mapping[str, str]) -> tuple[str, str]:
    parts = dict(cells)
    if "gnr" in cells and "bnr" not in cells:
        parts |= split_property(cells["gnr"], cells.get("kommunenr", ""))
    gnr, bnr, kommunenr = (parts.get(name, "") for name in ("gnr", "bnr", "kommunenr"))
    if (gnr or bnr) and not (gnr.isdecimal() and bnr.isdecimal()):
        _refuse("gnr", "meter_place_missing")
    if kommunenr and not kommunenr.isdecimal():
        _refuse("kommunenr", "number_invalid")
    return kommunenr and kommunenr.zfill(4), f"{int(gnr)}/{int(bnr)}" if int(gnr or 0) else ""


def _without_unit(reading: str) -> str:
    return re.sub(r"\s|m[3³]$", "", reading)


def _reading(written: str, marks: Collection[str]) -> float:
    """Parse cubic metres. `12,345` may be litres or thousands, so the other rows must decide."""
    digits = _without_unit(written)
    if (found := _AMBIGUOUS.fullmatch(digits)) and found[1] not in marks:
        _refuse("reading", "number_ambiguous")
    try:
        value = float(
            digits.replace(",", ".") if _DECIMAL.fullmatch(digits) else parse_number(digits)
        )
    except ValueError:
        _refuse("reading", "number_invalid")
    return value if 0 <= value < MAX_READING else _refuse("reading", "number_invalid")


def _day(cells: Mapping[str, str], field: str) -> date | None:
    return (
        read_date(cells[field]) or _refuse(field, "meter_date_invalid") if field in cells else None
    )


def _refuse(field: str, code: str) -> NoReturn:
    raise InvalidRequest(errors=[FieldError(field=field, code=code)])
