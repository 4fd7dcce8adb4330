"""Requests about the meter register and the billing export."""

from __future__ import annotations

from typing import Annotated, ClassVar

from pydantic import Field

from services.cases.contract.readers import FIRM_WRITERS
from services.cases.contract.types.meters import (
    ImportedMeters,
    MeterAtAddress,
    MeterOverview,
    MeterSwaps,
)
from services.chassis.messages import Command, Query, firm, staff
from services.chassis.norway import Property

MANAGERS = staff("administrator", "meter_manager", scope="meters:manage")
"""The last role is that of an API key with the scope."""
MAX_ROWS = 1000
MAX_CELL = 300


class ImportMeters(Command[ImportedMeters]):
    """Add or update meters by number. An older reading never replaces a newer one."""

    access = MANAGERS
    seconds: ClassVar[float] = 30.0

    rows: dict[int, dict[str, Annotated[str, Field(max_length=MAX_CELL)]]] = Field(
        max_length=MAX_ROWS
    )
    """The cells by field of `METER_COLUMNS`, by line number."""
    dry_run: bool = True


class LookUpMeter(Command[MeterAtAddress]):
    """Find the meter at the address of a job. Look-ups are logged and limited.

    Raises FirmNotApproved, TooManyMeterLookups.
    """

    access = firm(*FIRM_WRITERS, scope="cases:write")

    property: Property


class GetMeterOverview(Query[MeterOverview]):
    """Get the size of the meter register and the latest exports."""

    access = MANAGERS


class ExportMeterSwaps(Command[MeterOverview]):
    """Put the swaps that no export has, up to 5,000, in a new export."""

    access = MANAGERS


class GetMeterExport(Query[MeterSwaps]):
    """List the swaps of an export."""

    access = MANAGERS

    number: int = Field(ge=1, lt=2**31)


class ListMeterSwaps(Query[MeterSwaps]):
    """List a case's swaps and reversals, for a reader of the feed."""

    access = MANAGERS

    case_id: str
