"""The meter register and the swaps that are exported for billing. See docs/meters.md."""

from __future__ import annotations

from datetime import date, datetime
from typing import Literal

from services.chassis.messages import FieldError, Message
from services.chassis.messages.tables import ColumnSpec
from services.chassis.norway import Property

MeterOutcome = Literal["new", "changed", "unchanged", "refused"]
METER_COLUMNS = ColumnSpec(
    headers={
        "number": [
            *("malernummer", "malernr", "malarnummer", "malarnr", "vannmalernummer", "vannmalernr"),
            *("serienummer", "serienr", "meternumber", "serialnumber", "maler", "number"),
        ],
        "address": ["anleggsadresse", "gateadresse", "adresse", "address", "gatenavn", "gate"],
        "house": ["husnummer", "husnr", "gatenr"],
        "letter": ["husbokstav", "bokstav"],
        "kommunenr": ["kommunenummer", "kommunenr", "knr"],
        "gnr": ["gardsnummer", "gardsnr", "gnr", "gnrbnr", "gbnr", "matrikkel", "matrikkelnummer"],
        "bnr": ["bruksnummer", "bruksnr", "bnr"],
        "reading": [
            *("sistemalerstand", "malerstand", "malerstandm", "malarstand", "sistestand"),
            *("sisteavlesning", "avlesning", "stand", "reading"),
        ],
        "read_on": ["avlesningsdato", "avlestdato", "avlest", "readon", "dato"],
        "removed_on": ["nedtattdato", "nedtatt", "demontert", "removedon"],
    },
    required=["number"],
)


class RefusedMeter(Message):
    """A row that was not imported."""

    line: int
    name: str
    """The meter number as written."""
    problems: list[FieldError]


class ImportedMeters(Message):
    """The outcome of a batch of rows."""

    counts: dict[MeterOutcome, int]
    refused: list[RefusedMeter]


class MeterAtAddress(Message):
    """The result of a look-up."""

    number: str | None
    """None unless the register has exactly one meter there."""


class MeterSwapView(Message):
    """An accepted fitting, replacement or removal, or its reversal. It never changes."""

    swap_id: str
    reverses: str | None
    """The swap that no longer counts, because its case was reopened."""
    case_number: str
    done_on: date
    property: Property
    old_number: str
    old_reading: float | None
    new_number: str
    new_reading: float | None
    size: str


class MeterSwaps(Message):
    """Swaps by case. A reversal follows the swap that it reverses."""

    items: list[MeterSwapView]


class MeterExport(Message):
    """A numbered set of swaps."""

    number: int
    at: datetime
    swaps: int


class MeterOverview(Message):
    """The size of the register, the swaps that no export has yet, and the latest exports."""

    meters: int
    unexported: int
    exports: list[MeterExport]
