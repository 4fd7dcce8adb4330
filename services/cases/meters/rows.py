"""Validation of the rows of a meter file."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import date, timedelta
from functools import lru_cache
from typing import NoReturn

from services.cases.contract.types.meters import OTHER_UNIT, MeterFactKind, meter_key
from services.cases.meters.rules import Fact, Place, street_of
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.norway.numbers import AmbiguousNumber
from services.chassis.norway.places import CadastralNumber, may_have_label, parse, with_flat
from services.chassis.tables import folded
from services.chassis.tables.columns import EMPTY
from services.chassis.tables.dates import is_stand_in, read_date
from services.chassis.tables.numbers import read_number

MAX_NUMBER, MAX_READING = 40, 10**9
_ROUNDED = re.compile(r"\d([.,]\d+)?E\+\d+|\d[.,]\d+E\d+", re.IGNORECASE)
"""A long number that a spreadsheet has turned into scientific notation."""
_WHOLE = re.compile(r"(\d{1,40})(?:[.,]00?)?")
_HYPHENATED = re.compile(r"\d{1,5} ?- ?\d{1,5}")
_SERIAL, _SERIAL_EPOCH = re.compile(r"[34]\d{4}(?:[.,]\d{1,15})?"), date(1899, 12, 30)
"""A spreadsheet's date from 1982 to 2036, in a cell without a date format."""
_POST_BOX = ("postboks", "pb", "boks")
_IN_USE = (
    "aktiv",
    "ibruk",
    "idrift",
    "montert",
    "installert",
    "ok",
    *("ja", "j", "yes", "y"),
    "active",
    "inuse",
    "true",
)
_TWO_NUMBERS = re.compile(r"\d{5} ?(?:[/,;&+ ]|og) ?\d{5}|\d{7} ?- ?\d{7}")
"""One number may be written in groups, but of fewer digits."""
_NOTHING = EMPTY | {"-", "\N{EN DASH}"}


def number_fault(number: str) -> str:
    """Return the code of what keeps a text from being one meter's number, if anything does."""
    if _ROUNDED.fullmatch(number):
        return "meter_number_rounded"
    if _TWO_NUMBERS.search(number):
        return "meter_numbers_several"
    is_valid = meter_key(number) and len(number) <= MAX_NUMBER and number.isprintable()
    return "" if is_valid else "meter_number_invalid"


@dataclass(frozen=True)
class RowReader:
    """Reads the rows of one file."""

    today: date
    municipalities: Collection[str]
    """Those that the utility serves; empty if it has named none."""
    decimal_mark: str
    kind: MeterFactKind = "imported"

    def read(self, row: Mapping[str, str]) -> Fact:
        """Raises InvalidRequest with the first faulty cell."""
        row = {name: cell for name, cell in row.items() if cell not in _NOTHING}
        number = _whole(" ".join(row.get("number", "").split()).lstrip("'"))
        if code := number_fault(number):
            _refuse("number", code)
        if "reading" in row and OTHER_UNIT.search(row.get("unit", "")):
            _refuse("unit", "meter_unit_unknown", value=row["unit"][:MAX_NUMBER])
        place, reading = self._place(row), self._reading(row.get("reading", ""))
        read_on, removed_on = self._day(row, "read_on"), self._day(row, "removed_on")
        if read_on and removed_on and read_on > removed_on + timedelta(days=366):
            _refuse("removed_on", "meter_removed_before_read")
        status = row.get("status", "")
        if not (removed_on or status in ("", "1") or folded(status) in _IN_USE):
            _refuse("status", "meter_status_unknown", value=status[:MAX_NUMBER])
        key = meter_key(number)
        return Fact(key, number, self.kind, place, reading, read_on, removed_on, self.today)

    def _place(self, row: Mapping[str, str]) -> Place:
        address = _address(row)
        place = Place(*_plot(row), address)
        may_name_plot = not place.plot and ("/" in address or may_have_label(address))
        if may_name_plot and isinstance(parse(address), CadastralNumber):
            has_house = may_have_label(address) and street_of(address).houses
            place = Place(*_plot({**row, "gnr": address}), address if has_house else "")
        if not (place.plot or street_of(address).houses):
            _refuse("address", "meter_house_missing" if address else "meter_place_missing")
        if place.kommunenr and self.municipalities and place.kommunenr not in self.municipalities:
            _refuse("kommunenr", "meter_municipality", number=place.kommunenr)
        return place

    def _reading(self, written: str) -> float | None:
        if not written:
            return None
        try:
            value = read_number(written, self.decimal_mark)
        except AmbiguousNumber:
            _refuse("reading", "number_ambiguous")
        except ValueError:
            _refuse("reading", "number_invalid")
        if value < 0:
            _refuse("reading", "meter_reading_negative")
        return value if value < MAX_READING else _refuse("reading", "number_invalid")

    def _day(self, row: Mapping[str, str], field: str) -> date | None:
        is_date, day = _date_in(row.get(field, ""))
        if not is_date:
            _refuse(field, "meter_date_invalid")
        return _refuse(field, "meter_date_ahead") if day and day > self.today else day


@lru_cache(maxsize=4096)
def _date_in(written: str) -> tuple[bool, date | None]:
    if not written or is_stand_in(written):
        return True, None
    if _SERIAL.fullmatch(written):
        return True, _SERIAL_EPOCH + timedelta(days=int(written[:5]))
    day = read_date(written)
    return day is not None, day


def _address(row: Mapping[str, str]) -> str:
    """Join the columns of an address. The first may already have what the others say."""
    address = ", ".join(" ".join(line.split()) for line in row.get("address", "").splitlines())
    address = address if address.isprintable() else "".join(filter(str.isprintable, address))
    if street_of(address).street_key in _POST_BOX:
        return ""
    house, letter, flat = (_cell(row, name) for name in ("house", "letter", "flat"))
    if house and street_of(address).number is None:
        address = f"{address} {house}"
    elif house and street_of(f"gate {house}").number != street_of(address).number:
        _refuse("house", "meter_columns_differ")
    named = street_of(address)
    if letter and named.number is None:  # the house number is in a column that is not read
        _refuse("address", "meter_house_missing")
    if letter and not named.letter:
        ends = [x.end() for x in re.finditer(r"\d+", address) if x[0] == str(named.number)]
        tried = (address[:end] + letter + address[end:] for end in ends)
        address = next((x for x in tried if street_of(x).letter), address)
    elif letter and named.letter not in ("", letter.lower()):
        _refuse("letter", "meter_columns_differ")
    if flat and not named.flat:
        flat = street_of(flat).flat or f"leil. {flat}"
        return with_flat(address, flat) or flat
    return address


def _plot(row: Mapping[str, str]) -> tuple[str, str, int, int]:
    """Return the municipality, `gnr/bnr`, fnr and snr, from one column or from several."""
    parts = {name: _cell(row, name) for name in ("kommunenr", "gnr", "bnr", "fnr", "snr")}
    if parts["gnr"] and not parts["gnr"].isdecimal():
        whole = parts["gnr"]
        found = parse(whole.replace("-", "/") if _HYPHENATED.fullmatch(whole) else whole)
        if not isinstance(found, CadastralNumber):
            _refuse("gnr", "meter_plot_invalid", value=whole[:MAX_NUMBER])
        parts["gnr"] = ""
        for name, value in vars(found).items():
            if value and parts[name] and parts[name].lstrip("0") != str(value).lstrip("0"):
                _refuse(name, "meter_columns_differ")
            parts[name] = parts[name] or str(value or "")
    for name, value in parts.items():
        if value and not (value.isdecimal() and len(value) <= len("99999")):
            _refuse(name, "number_invalid")
    kommunenr, *numbers = parts.values()
    gnr, bnr, fnr, snr = (int(each or 0) for each in numbers)
    if bool(gnr) != bool(bnr):
        _refuse("gnr", "meter_place_missing")
    return kommunenr and kommunenr.zfill(4), f"{gnr}/{bnr}" if gnr else "", fnr, snr


def _cell(row: Mapping[str, str], name: str) -> str:
    written = row.get(name, "")
    return _whole(written) if written.strip("0.,") else ""


def _whole(written: str) -> str:
    """Remove the decimals that an export adds to an integer."""
    found = None if written.isdecimal() else _WHOLE.fullmatch(written)
    return found[1] if found else written


def _refuse(field: str, code: str, **facts: str) -> NoReturn:
    raise InvalidRequest(errors=[FieldError(field=field, code=code, facts=facts)])
