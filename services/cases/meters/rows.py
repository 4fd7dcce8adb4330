"""Validation of the rows of a meter file."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import date, timedelta
from functools import lru_cache
from typing import NoReturn

from services.cases.contract.types.meters import OTHER_UNIT, MeterFactKind, meter_key
from services.cases.meters.rules import Fact
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.messages.tables import STATUSES
from services.chassis.norway.cadastral_cells import WrongCadastralCell, read_cadastral, read_whole
from services.chassis.norway.numbers import AmbiguousNumber
from services.chassis.norway.places import may_have_label, parse_street, with_flat, with_house
from services.chassis.norway.same_place import Place
from services.chassis.tables import folded, is_active
from services.chassis.tables.contents import EMPTY
from services.chassis.tables.dates import is_stand_in, read_date, read_serial
from services.chassis.tables.numbers import read_number

MAX_NUMBER, MAX_READING = 40, 10**9
_ROUNDED = re.compile(r"\d([.,]\d+)?E\+\d+|\d[.,]\d+E\d+", re.IGNORECASE)
"""A long number that a spreadsheet has turned into scientific notation."""
_WHOLE = re.compile(r"(\d{1,40})(?:[.,]00?)?")
_POST_BOX = ("postboks", "pb", "boks")
_TWO_NUMBERS = re.compile(r"\d{5} ?(?:[/,;&+]|og) ?\d{5}|\d{7} ?- ?\d{7}|\d{6} \d{5}|^\d{5} \d{5}$")
"""One number may be written in short groups, as in `70705 75000 12345`."""
_CADASTRAL_CODES = {
    "invalid": "number_invalid",
    "no_plot": "meter_plot_invalid",
    "incomplete": "meter_place_missing",
    "differs": "meter_columns_differ",
    "unserved": "meter_municipality",
}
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
    as_of: date | None = None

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
        if not (removed_on or is_active(status)):
            if (folded(status) or status) not in STATUSES:
                _refuse("status", "meter_status_unknown", value=status[:MAX_NUMBER])
            removed_on = self.as_of or self.today
        key = meter_key(number)
        return Fact(
            key, number, self.kind, place, reading, read_on, removed_on, self.as_of or self.today
        )

    def _place(self, row: Mapping[str, str]) -> Place:
        address = _address(row)
        has_label = may_have_label(address)
        if not _cell(row, "gnr") and (has_label or "/" in address) and read_whole(address):
            row = {**row, "gnr": address}
            address = address if has_label and parse_street(address).houses else ""
        try:
            number = read_cadastral(row, self.municipalities)
        except WrongCadastralCell as wrong:
            facts = {"number" if wrong.why == "unserved" else "value": wrong.value[:MAX_NUMBER]}
            _refuse(wrong.field, _CADASTRAL_CODES[wrong.why], **facts)
        if not (number.gnr or parse_street(address).houses):
            _refuse("address", "meter_house_missing" if address else "meter_place_missing")
        plot = f"{number.gnr}/{number.bnr}" if number.gnr else ""
        return Place(number.kommunenr or "", plot, number.fnr, number.snr, address)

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
    day = read_serial(written) or read_date(written)
    return day is not None, day


def _address(row: Mapping[str, str]) -> str:
    """Join the columns of an address. The first may already have what the others say."""
    address = ", ".join(" ".join(line.split()) for line in row.get("address", "").splitlines())
    address = address if address.isprintable() else "".join(filter(str.isprintable, address))
    if "".join(parse_street(address).street[:1]) in _POST_BOX:
        return ""
    house, letter, flat = (_cell(row, name) for name in ("house", "letter", "flat"))
    if house:
        address = with_house(address, house) or _refuse("house", "meter_columns_differ")
    named = parse_street(address)
    if letter and named.number is None:  # the house number is in a column that is not read
        _refuse("address", "meter_house_missing")
    if letter and not named.letter:
        ends = [x.end() for x in re.finditer(r"\d+", address) if x[0] == str(named.number)]
        tried = (address[:end] + letter + address[end:] for end in ends)
        address = next((x for x in tried if parse_street(x).letter), address)
    elif letter and named.letter not in ("", letter.lower()):
        _refuse("letter", "meter_columns_differ")
    if flat and not named.flat:
        flat = parse_street(flat).flat or f"leil. {flat}"
        return with_flat(address, flat) or flat
    return address


def _cell(row: Mapping[str, str], name: str) -> str:
    written = row.get(name, "")
    return _whole(written) if written.strip("0.,") else ""


def _whole(written: str) -> str:
    """Remove the decimals that an export adds to an integer."""
    found = None if written.isdecimal() else _WHOLE.fullmatch(written)
    return found[1] if found else written


def _refuse(field: str, code: str, **facts: str) -> NoReturn:
    raise InvalidRequest(errors=[FieldError(field=field, code=code, facts=facts)])
